package dev.warren.worker.consume;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Bounds the prefetch in bytes, by the largest recent message. The broker can only count messages.
 * Thread-safe.
 */
@NullMarked
final class PrefetchBudget {
  private static final Duration REMEMBERED = Duration.ofSeconds(30);

  private final long maxBytes;
  private final AtomicInteger largest = new AtomicInteger();
  private int largestBefore; // guarded by this, as is the next
  private Deadline period = Deadline.in(REMEMBERED);

  /** A task in memory takes several times the bytes of its message. */
  PrefetchBudget(long heapBytes) {
    this.maxBytes = heapBytes / 16;
  }

  void received(int bytes) {
    if (bytes > largest.get()) {
      largest.accumulateAndGet(bytes, Math::max);
    }
  }

  /**
   * The most messages that each of so many consumers may hold. Sizes are rounded up, so that it
   * rarely changes.
   */
  synchronized int maxMessages(int consumers) {
    if (period.hasPassed() && largest.get() > 0) {
      largestBefore = largest.getAndSet(0);
      period = Deadline.in(REMEMBERED);
    }
    long each = 2L * Integer.highestOneBit(Math.max(largestBefore, largest.get()) | 1);
    return (int) Math.min(Integer.MAX_VALUE, maxBytes / each / Math.max(1, consumers));
  }
}
