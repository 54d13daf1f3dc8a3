/** What the run of a durable task and its store say to each other. */
@NullMarked
package dev.warren.wire.step;

import org.jspecify.annotations.NullMarked;
