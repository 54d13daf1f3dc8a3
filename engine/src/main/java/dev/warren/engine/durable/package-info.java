/** Steps, signals, children, undo, and stored workflows. */
@NullMarked
package dev.warren.engine.durable;

import org.jspecify.annotations.NullMarked;
