package dev.warren.worker.settle;

import dev.warren.collection.BoundedMaps;
import dev.warren.rabbit.reply.ReplyCoalescer;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reply queues that are currently unavailable: they reject replies, do not confirm them, or
 * their node is down. Replies to these queues are deferred at once, so that none keeps a task's
 * delivery unacknowledged. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>The log reports a queue once when it becomes unavailable, and once when it is available
 *       again.
 *   <li>While a queue is unavailable, one reply per {@link #PROBE_EVERY} is also published to the
 *       queue, to check whether it is available again.
 *   <li>Memory is bounded: {@value #MOST} queues. Beyond that, the least recently used queue is
 *       dropped, and counts as available until its replies fail again.
 * </ul>
 */
final class UnavailableReplyQueues implements ReplyCoalescer.Watch {

  /** How long a reply queue may reject or not confirm replies before it counts as unavailable. */
  static final Duration GRACE = Duration.ofSeconds(3);

  static final Duration PROBE_EVERY = Duration.ofSeconds(5);

  static final int MOST = 10_000;

  private static final Logger log = LoggerFactory.getLogger(UnavailableReplyQueues.class);

  private final LongSupplier nanos;
  private final Map<String, Long> nextProbe; // guarded by this

  /** Whether there are any such queues. Each reply reads this field, and usually nothing else. */
  private volatile boolean any; // written under this

  /**
   * @param nanos as {@link System#nanoTime}
   * @param most the maximum number of queues to keep
   */
  UnavailableReplyQueues(LongSupplier nanos, int most) {
    this.nanos = nanos;
    this.nextProbe = BoundedMaps.lru(most);
  }

  boolean contains(String queue) {
    if (!any) {
      return false;
    }
    synchronized (this) {
      return nextProbe.get(queue) != null;
    }
  }

  /** Records that a queue does not accept replies. */
  void add(String queue, String why) {
    boolean isNew;
    synchronized (this) {
      isNew = nextProbe.put(queue, nanos.getAsLong() + PROBE_EVERY.toNanos()) == null;
      any = true;
    }
    if (isNew) {
      log.warn(
          "reply queue '{}' {}; its replies wait in '{}' and are tried again about every {} s for {} min",
          OneLine.of(queue),
          why,
          DeferredReplies.QUEUE,
          DeferredReplies.PAUSE.toSeconds(),
          DeferredReplies.LONGEST.toMinutes());
    }
  }

  /** Marks a queue as unavailable while its publisher confirms are overdue. */
  @Override
  public void isOverdue(String queue) {
    add(queue, "does not confirm replies");
  }

  @Override
  public void isLate(String queue) {
    available(queue);
  }

  /** Records that a queue has accepted a reply. */
  void available(String queue) {
    if (remove(queue)) {
      log.info("reply queue '{}' accepts replies again", OneLine.of(queue));
    }
  }

  /** Forgets a queue that is available or no longer exists; returns whether it was listed. */
  boolean remove(String queue) {
    if (!any) {
      return false;
    }
    synchronized (this) {
      boolean found = nextProbe.remove(queue) != null;
      any = !nextProbe.isEmpty();
      return found;
    }
  }

  /** Whether the next probe of a queue is due. If so, the caller must send it. */
  synchronized boolean isProbeDue(String queue) {
    Long next = nextProbe.get(queue);
    long now = nanos.getAsLong();
    if (next == null || now - next < 0) {
      return false;
    }
    nextProbe.put(queue, now + PROBE_EVERY.toNanos());
    return true;
  }
}
