/** Publishes the tasks that are due, and finds those that the broker has lost. */
@NullMarked
package dev.warren.engine.dispatch;

import org.jspecify.annotations.NullMarked;
