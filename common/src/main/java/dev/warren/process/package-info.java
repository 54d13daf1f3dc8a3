/**
 * Worker processes that a pool owns: starts, counts, replaces and stops them. Knows nothing of the
 * broker.
 *
 * <ul>
 *   <li>A pool owns workers, and a worker owns children. A pool has no other workers, so it gives
 *       up after three failed starts, and it must work without Spring. A worker never gives up. Without
 *       RabbitMQ, a pool owns one worker in its own JVM ({@code LocalPool}).
 * </ul>
 */
@NullMarked
package dev.warren.process;

import org.jspecify.annotations.NullMarked;
