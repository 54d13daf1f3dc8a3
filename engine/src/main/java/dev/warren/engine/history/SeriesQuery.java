package dev.warren.engine.history;

import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.task.TaskOutcome;
import java.util.Locale;
import java.util.Set;

/**
 * A question about the past.
 *
 * @param by each value of it has a series of its own
 * @param filter conditions on queue, task, worker and key
 * @param outcomes which tasks count
 * @param from the start of the first point, in seconds since 1970
 * @param to the end of the last point, in seconds since 1970
 * @param step the seconds between two points
 */
public record SeriesQuery(
    Metric metric,
    Dimension by,
    TaskFilter filter,
    Set<TaskOutcome> outcomes,
    long from,
    long to,
    int step) {

  /** What a point says about its tasks. */
  public enum Metric {
    /** How many there are. */
    THROUGHPUT,
    /** How long they ran. */
    RUN,
    /** How long they waited before their first start. */
    WAIT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What tasks can be divided by. */
  public enum Dimension {
    QUEUE,
    TASK,
    WORKER,
    OUTCOME;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** How many points there are. */
  public int points() {
    return (int) ((to - from) / step);
  }

  /**
   * The tasks of one series within one step.
   *
   * @param index the number of the point, from 0
   * @param name the queue, task, worker or outcome
   * @param times how long they ran or waited, see {@link Durations#add(String)}
   */
  public record Point(int index, String name, long tasks, String times) {}
}
