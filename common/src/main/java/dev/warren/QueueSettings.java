package dev.warren;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.ConstructorBinding;

/**
 * How Warren declares a queue of tasks or a {@link BoundedQueue}.
 *
 * <p>If all values are absent, Warren uses an existing queue with any arguments, and declares a
 * missing queue as classic and unbounded. Use this for a queue that is shared with Celery, or that
 * a broker policy bounds.
 *
 * <p>If any value is set, the queue must have exactly these arguments. If the queue exists with
 * other arguments, Warren throws a {@link WarrenException.TopologyMismatchException} that names the
 * difference.
 *
 * @param maxLength how many tasks may wait; 0 or less means unbounded. Default: absent
 * @param type type of the queue. Default: absent, which makes a new queue classic
 * @param maxPriority highest priority of a task, 1 to 255. Of the waiting tasks, those with a
 *     higher priority go first. Every priority level costs the broker memory and time: 10 is
 *     plenty. Only a classic task queue supports this setting. Default: absent, which means no
 *     priorities
 * @param expiry how long a queue of items exists, with its items, after the last handle was closed;
 *     at least a second. Task queues do not support this setting. Default: absent, which means for
 *     ever
 * @param defaultMaxLength the bound of a task queue that does not exist yet, if {@code maxLength}
 *     is absent. An existing queue with another bound, or with none, is used as it is. Default:
 *     absent
 */
public record QueueSettings(
    @Nullable Integer maxLength,
    @Nullable QueueType type,
    @Nullable Integer maxPriority,
    @Nullable Duration expiry,
    @Nullable Integer defaultMaxLength) {

  private static final int HIGHEST_PRIORITY = 255;
  private static final Duration SHORTEST_EXPIRY = Duration.ofSeconds(1);

  /** Checks the values. */
  @ConstructorBinding
  public QueueSettings {
    if (maxPriority != null && (maxPriority < 1 || maxPriority > HIGHEST_PRIORITY)) {
      throw new IllegalArgumentException(
          "max-priority must be 1 to 255, or absent for a queue without priorities: "
              + maxPriority);
    }
    if (maxPriority != null && type == QueueType.QUORUM) {
      throw new IllegalArgumentException(
          "max-priority is for classic queues only; remove it, or remove type: quorum");
    }
    if (expiry != null && expiry.compareTo(SHORTEST_EXPIRY) < 0) {
      throw new IllegalArgumentException("expiry must be at least a second: " + expiry);
    }
  }

  /** Makes settings without a default bound. */
  public QueueSettings(
      @Nullable Integer maxLength,
      @Nullable QueueType type,
      @Nullable Integer maxPriority,
      @Nullable Duration expiry) {
    this(maxLength, type, maxPriority, expiry, null);
  }

  /** Uses an existing queue with any arguments, or declares a classic unbounded queue. */
  public static final QueueSettings AS_IT_IS = new QueueSettings(null, null, null, null);

  /** Returns settings for a classic queue in which at most {@code maxLength} tasks wait. */
  public static QueueSettings bounded(int maxLength) {
    return new QueueSettings(maxLength, null, null, null);
  }

  /** Returns these settings with another bound; 0 or less means unbounded. */
  public QueueSettings withMaxLength(int most) {
    return new QueueSettings(most, type, maxPriority, expiry, defaultMaxLength);
  }

  /** Returns these settings with another type of queue. */
  public QueueSettings withType(QueueType queueType) {
    return new QueueSettings(maxLength, queueType, maxPriority, expiry, defaultMaxLength);
  }

  /** Returns these settings with a bound that applies only to a task queue that is new. */
  public QueueSettings withDefaultMaxLength(int most) {
    return new QueueSettings(maxLength, type, maxPriority, expiry, most);
  }

  /** Returns these settings with a highest priority of 1 to 255. */
  public QueueSettings withMaxPriority(int highest) {
    return new QueueSettings(maxLength, type, highest, expiry, defaultMaxLength);
  }

  /**
   * Returns these settings for a queue of items that disappears when it is unused for this long.
   */
  public QueueSettings expiringAfter(Duration unused) {
    return new QueueSettings(maxLength, type, maxPriority, unused, defaultMaxLength);
  }

  /** Returns whether any queue argument is set that an existing queue must have. */
  public boolean isDemanding() {
    return maxLength != null || type != null || maxPriority != null || expiry != null;
  }

  /** Returns whether the number of waiting tasks is limited to {@link #maxLength}. */
  public boolean isBounded() {
    return maxLength != null && maxLength > 0;
  }
}
