/** Tasks of Java clients and Python programs, as the events of workers describe them. */
@NullMarked
package dev.warren.engine.observe;

import org.jspecify.annotations.NullMarked;
