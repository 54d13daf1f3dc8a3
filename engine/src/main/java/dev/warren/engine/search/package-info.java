/** The language of searches for tasks. */
@NullMarked
package dev.warren.engine.search;

import org.jspecify.annotations.NullMarked;
