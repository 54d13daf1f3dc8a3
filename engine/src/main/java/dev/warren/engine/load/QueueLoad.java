package dev.warren.engine.load;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;

/**
 * The load of a queue, and the slots that it needs.
 *
 * @param backlog all that waits or runs
 * @param wantedSlots how many slots empty the queue within the target time, if a task runs as long
 *     as the last ones did
 * @param approximate whether a Celery worker consumes several queues, whose tasks are not counted
 */
public record QueueLoad(
    String queue,
    @JsonUnwrapped Waiting waiting,
    @JsonUnwrapped Work work,
    long backlog,
    long wantedSlots,
    boolean paused,
    boolean approximate) {

  private static final double MILLIS = 1_000;

  /**
   * Computes the load.
   *
   * @param target how soon the backlog should have begun
   * @param max the largest number of wanted slots
   */
  static QueueLoad of(Reading reading, Duration target, int max) {
    Waiting waiting = reading.waiting();
    Work work = reading.work();
    long backlog = reading.notBegun() + work.running();
    return new QueueLoad(
        reading.queue(),
        waiting,
        work,
        backlog,
        Math.min(max, wanted(reading, backlog, target)),
        reading.paused(),
        reading.approximate());
  }

  private static long wanted(Reading reading, long backlog, Duration target) {
    Double mean = reading.work().meanSeconds();
    int running = reading.work().running();
    if (reading.paused()) {
      return running;
    }
    if (mean == null) {
      return backlog;
    }
    double seconds = target.toMillis() / MILLIS;
    long atLeast = Math.max(running, Math.min(1, backlog)); // a mean may be 0
    return Math.max(atLeast, (long) Math.ceil(reading.notBegun() * mean / seconds));
  }

  /**
   * What is known of a queue.
   *
   * @param prefetched tasks that wait for a slot inside a worker
   */
  record Reading(
      String queue,
      Waiting waiting,
      long prefetched,
      Work work,
      boolean paused,
      boolean approximate) {
    long notBegun() {
      return waiting.total() + prefetched;
    }
  }
}
