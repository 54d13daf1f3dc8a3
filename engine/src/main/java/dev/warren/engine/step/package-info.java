/**
 * Durable tasks at the engine's doors: the requests of their runs, signals, retries from a step,
 * and workflows.
 */
@NullMarked
package dev.warren.engine.step;

import org.jspecify.annotations.NullMarked;
