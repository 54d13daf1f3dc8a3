package dev.warren.worker.settle;

import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.delay.DelayMover;
import dev.warren.time.Backoff;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The earlier deliveries of a message, according to its headers. Any sender can write these
 * headers, so a count of a wrong type or below 0 is read as 0.
 *
 * @param queue the task queue that the message belongs to
 */
public record DeliveryHistory(WireMessage message, String queue) {

  /** Header that counts how often a busy worker offered a task to others. */
  static final String OFFERS = "warren_offers";

  private static final Backoff MAX_WAIT =
      new Backoff(Duration.ofMillis(500), Duration.ofSeconds(8));

  /** The broker's count of earlier deliveries of the message; null if the broker keeps none. */
  public @Nullable Integer deliveryCount() {
    return message.headers().get("x-delivery-count") instanceof Number n
        ? Integer.valueOf(n.intValue())
        : null;
  }

  /**
   * Why the broker dead-lettered the message from its task queue: {@code maxlen}, {@code expired},
   * {@code rejected}; null if it did not.
   */
  public @Nullable String deadLetterReason() {
    Map<?, ?> death = AmqpMessages.lastDeath(message);
    return death != null && queue.equals(String.valueOf(death.get("queue")))
        ? String.valueOf(death.get("reason"))
        : null;
  }

  /** Whether the task expired in its queue, where the broker also applies the task's expiry. */
  public boolean hasExpired() {
    Map<?, ?> death = AmqpMessages.lastDeath(message);
    return "expired".equals(deadLetterReason())
        && message.headers().get("expires") != null
        && death != null
        && death.get("original-expiration") != null; // not the queue's own time limit
  }

  /** The number of lost attempts that the message itself records. */
  public int lostAttempts() {
    return count(WireFormat.LOST_ATTEMPTS);
  }

  /** Whether the message comes straight from the running queue of a worker, and counts its loss. */
  public boolean isFromRunningQueue() {
    Map<?, ?> death = AmqpMessages.lastDeath(message);
    return death != null
        && lostAttempts() > 0
        && Topology.isRunningQueue(String.valueOf(death.get("queue")));
  }

  /**
   * Whether the task was created, and its losses were last counted, before a time. True if unknown,
   * as for Celery's tasks: their next copy has the time.
   */
  public boolean isOlderThan(long epochMillis) {
    if (message.headers().get(WireFormat.COUNTED_AT) instanceof Number countedAt) {
      return countedAt.longValue() < epochMillis;
    }
    Instant createdAt = TaskIds.createdAt(String.valueOf(WireFormat.taskId(message)));
    return createdAt == null || createdAt.toEpochMilli() < epochMillis;
  }

  /** As {@link WireFormat#RECORD_FAILURES}. */
  public int recordFailures() {
    return count(WireFormat.RECORD_FAILURES);
  }

  /** Whether {@link WireFormat#LAST_ATTEMPT} is set, and no loss was counted since. */
  public boolean isKnownLastAttempt() {
    return lostAttempts() > 0 && count(WireFormat.LAST_ATTEMPT) == lostAttempts();
  }

  /** Whether the task was revoked while it was delayed. */
  public boolean isRevoked() {
    return Boolean.TRUE.equals(message.headers().get(DelayMover.REVOKED));
  }

  /** How often busy workers have offered the task to others. */
  int offers() {
    return count(OFFERS);
  }

  /**
   * How long the task waits for a slot before this worker offers it to others. The time doubles
   * with each offer, up to 8 s, so that the task does not circulate among busy workers.
   */
  public Duration maxWait() {
    return MAX_WAIT.after(offers() + 1L);
  }

  /** The value of a header that counts something. */
  int count(String header) {
    return message.headers().get(header) instanceof Number n ? Math.max(0, n.intValue()) : 0;
  }
}
