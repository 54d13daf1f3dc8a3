/**
 * The broker as one process sees it, whether client or worker. It knows neither pools nor workers.
 * Internal.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>Warren has its own connection keeper, and uses the plain AMQP client. The client's recovery
 *       hides when a channel died. But that distinguishes UNKNOWN from FULL, and void deliveries
 *       from live ones. Spring's templates report pending confirms as nacks when a channel closes.
 *       Spring's containers stop for good on a missing queue or a refused password. Warren copies
 *       the settings of Spring Boot's connection factory, and keeps its own two connections.
 *   <li>Only one of the two connections publishes. A broker that is short of memory or disk stops
 *       reading from connections that publish. Acks and status requests continue on the other
 *       connection.
 *   <li>Each slot has its own channel. If the broker closes a channel, for instance after a {@code
 *       consumer_timeout}, it requeues only that slot's task.
 *   <li>At most 1,000 messages or 16 MiB to a queue are unconfirmed ({@code PublishWindow}), so a
 *       burst is neither failed nor sent twice.
 *   <li>Writes and acks are batched, but wait at most 2 ms. A publisher flushes once for all
 *       waiting messages. The acks of a channel travel in one frame as far as their order allows
 *       ({@code Acknowledgements}).
 *   <li>{@code FrameGuard} replaces properties that the AMQP client cannot read, or one message
 *       would close its consumer's connection for ever.
 *   <li>A copy omits some properties. When a message is republished, to the dead-letter queue or
 *       the delay queue, it loses {@code expiration}, {@code user-id}, {@code CC}, {@code BCC} and
 *       {@code x-death}. The broker acts on these: the copy would vanish, be refused, or multiply.
 * </ul>
 */
@NullMarked
package dev.warren.rabbit;

import org.jspecify.annotations.NullMarked;
