package dev.warren.engine.worker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How many attempts all workers finish, and how long these run, by queue. Computed from the totals
 * in their heartbeats. Thread-safe.
 */
public final class Throughput {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration SPAN = Duration.ofMinutes(10);
  private static final Duration STEP = Duration.ofSeconds(5);

  /** What all workers did for a queue in one step. */
  private static final class Bucket {
    private final long begin;
    private long finished;
    private double seconds;

    Bucket(long begin) {
      this.begin = begin;
    }
  }

  private final Set<String> queues;
  private final LongSupplier nanoTime;

  /** By queue, the oldest bucket first. Guarded by this. */
  private final Map<String, Deque<Bucket>> buckets = new HashMap<>();

  /**
   * @param queues the queues to measure; others are ignored
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  public Throughput(Set<String> queues, LongSupplier nanoTime) {
    this.queues = queues;
    this.nanoTime = nanoTime;
  }

  /**
   * Adds what a worker did for a queue between two events.
   *
   * @param before null if the worker was not known; its totals then count as old
   */
  synchronized void add(String queue, @Nullable QueueShare before, QueueShare now) {
    if (before == null || !queues.contains(queue)) {
      return;
    }
    boolean isRestarted = now.finished() < before.finished();
    long finished = isRestarted ? now.finished() : now.finished() - before.finished();
    if (finished > 0) {
      Bucket bucket = current(queue);
      bucket.finished += finished;
      bucket.seconds += Math.max(0, isRestarted ? now.seconds() : now.seconds() - before.seconds());
    }
  }

  private Bucket current(String queue) {
    long now = nanoTime.getAsLong();
    Deque<Bucket> all = buckets.computeIfAbsent(queue, name -> new ArrayDeque<>());
    Bucket last = all.peekLast();
    if (last == null || now - last.begin >= STEP.toNanos()) {
      last = new Bucket(now);
      all.addLast(last);
    }
    while (now - all.getFirst().begin >= SPAN.toNanos()) {
      all.removeFirst();
    }
    return last;
  }

  /** How many attempts ended per second, over the last minute. */
  public synchronized double perSecond(String queue) {
    long now = nanoTime.getAsLong();
    long finished =
        buckets.getOrDefault(queue, new ArrayDeque<>()).stream()
            .filter(bucket -> now - bucket.begin < MINUTE.toNanos())
            .mapToLong(bucket -> bucket.finished)
            .sum();
    return finished / (double) MINUTE.toSeconds();
  }

  /** How long an attempt ran on average, over the last 10 minutes; null if none ended. */
  public synchronized @Nullable Double meanSeconds(String queue) {
    long now = nanoTime.getAsLong();
    long finished = 0;
    double seconds = 0;
    for (Bucket bucket : buckets.getOrDefault(queue, new ArrayDeque<>())) {
      if (now - bucket.begin < SPAN.toNanos()) {
        finished += bucket.finished;
        seconds += bucket.seconds;
      }
    }
    return finished == 0 ? null : seconds / finished;
  }
}
