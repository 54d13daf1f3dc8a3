/** The load of queues: what waits, what runs, and how many slots that needs. */
@NullMarked
package dev.warren.engine.load;

import org.jspecify.annotations.NullMarked;
