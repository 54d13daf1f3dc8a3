/**
 * Runs the real client, engine and worker of an application without RabbitMQ, one task at a time
 * and by a test's time. Start with {@link dev.warren.test.rig.Rig}.
 *
 * <p>{@code Deliveries} holds tasks back, and {@code SteppedEngine} gives the engine's
 * loops a turn on request. {@code Drain} passes one task at a time, once nothing is on its way.
 * A JVM migrates one H2 store, and {@code ScratchDatabase} copies it.
 */
@NullMarked
package dev.warren.test.rig;

import org.jspecify.annotations.NullMarked;
