/**
 * Delayed messages: those that wait in the broker, and those that a lost process left behind.
 * Internal.
 *
 * <p>How a delayed task waits. It waits in the longest level that does not exceed its remaining
 * delay. Then a worker ({@code DelayMover}) copies it to a shorter level, or to the {@code .due} of
 * its queue, and acknowledges the original after the confirm. Every worker takes part, whatever
 * queues it consumes. A header names the target queue, so queue names are literal and need no
 * binding. A cancelled task goes to {@code .due} with the cancellation in its message ({@code
 * warren_revoked}), at the latest when it leaves its level: after 68 minutes.
 *
 * <p>A mover holds at most 200 messages of a level (500 of the shortest) and 32 MB of bodies, each
 * for {@code renew-after} at most. A crash between a copy's confirm and the acknowledgement leaves
 * both, so the task runs twice.
 *
 * <ul>
 *   <li>Workers move delayed tasks, not the broker. After a node has started, its dead-lettering
 *       can stall for three minutes, and no count includes the stalled messages.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit.delay;

import org.jspecify.annotations.NullMarked;
