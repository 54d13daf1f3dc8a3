/**
 * Consumes the replies of workers, for clients, producers and chords. Internal.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>Replies travel together, tasks do not. {@code ReplyCoalescer} coalesces replies to one
 *       Warren client that become ready while earlier replies are unconfirmed (header {@code
 *       warren_bundled_replies}). No reply to a client waits for another task, so none arrives
 *       later than it would alone. Tasks stay one message each, because the queue's bound, its
 *       fairness and Celery workers count messages.
 *   <li>Each client has a durable reply queue with an expiry, not an exclusive queue. An exclusive
 *       queue dies with its connection, together with the replies in it, so a broker restart would
 *       lose them.
 *   <li>A reply to an unavailable queue waits on the broker ({@code DeferredReplies}). Else its
 *       delivery would stay unacknowledged, and one caller would stop all slots. All callers share
 *       two queues for that, so no worker needs state.
 *   <li>Callbacks run on their own thread, one after the other. On the thread that receives
 *       replies, a callback that waits for another task would block the replies.
 *   <li>The queue {@code warren.results.<id>} outlives its database. Delete the queue when you give
 *       up the database. A copy of a database has the same id: do not run both on one virtual host.
 *   <li>Replies that wait for an unavailable queue share a bounded queue. Those that do not fit are
 *       dropped after 30 s, with a line in the log. {@code LostTaskDetector} then notifies their
 *       callers.
 *   <li>A worker without permission for {@code warren.replies.*} tries a reply for 30 s, and then
 *       drops it.
 *   <li>If the node of a classic reply queue is down, RabbitMQ 4.0 does not answer. The client
 *       waits for up to 5 s, once, before it uses another queue.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit.reply;

import org.jspecify.annotations.NullMarked;
