/** Deletes what is old or too much. */
@NullMarked
package dev.warren.engine.retention;

import org.jspecify.annotations.NullMarked;
