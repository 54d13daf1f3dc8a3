/** Threads, background loops and the one timer. Internal. */
@NullMarked
package dev.warren.concurrent;

import org.jspecify.annotations.NullMarked;
