/** Flow control at work: the thread that admits tasks, and the limits. */
@NullMarked
package dev.warren.engine.admit;

import org.jspecify.annotations.NullMarked;
