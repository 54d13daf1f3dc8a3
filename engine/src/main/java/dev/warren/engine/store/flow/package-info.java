/** Flow control as values and pure decisions: limits, lanes, and which task is next. */
@NullMarked
package dev.warren.engine.store.flow;

import org.jspecify.annotations.NullMarked;
