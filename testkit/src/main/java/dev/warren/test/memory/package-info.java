/** A broker, a worker and a store in memory, around the real codec, executor and state machine. */
@NullMarked
package dev.warren.test.memory;

import org.jspecify.annotations.NullMarked;
