package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.engine.history.Durations;
import dev.warren.engine.history.SeriesQuery;
import dev.warren.engine.history.SeriesQuery.Metric;
import dev.warren.engine.history.SeriesQuery.Point;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers over time.
 *
 * @param from the start of the first point
 * @param stepSeconds the seconds between two points
 * @param series those with most tasks, the largest first
 * @param others all other tasks together; null if there are none
 * @param ignored fields of the search that a series does not know
 */
public record SeriesView(
    String metric,
    String by,
    Instant from,
    int stepSeconds,
    List<LineView> series,
    @Nullable LineView others,
    List<String> ignored) {

  static final int USUAL = 7;
  private static final int PERCENT = 95;
  private static final double PRECISION = 10_000;

  /**
   * A series.
   *
   * @param name the queue, task, worker or outcome
   * @param tasks how many tasks all points have
   * @param values one for each point: a number of tasks, or seconds that 95 % of the tasks did not
   *     exceed; null if there was no such task
   * @param p95 seconds that 95 % of the tasks of all points did not exceed; only for times
   */
  public record LineView(
      String name,
      long tasks,
      @ArraySchema(schema = @Schema(types = {"number", "null"})) List<@Nullable Number> values,
      @JsonInclude(Include.NON_NULL) @Nullable Double p95) {}

  static SeriesView of(SeriesQuery query, List<Point> points, List<String> ignored, int most) {
    Map<String, Line> lines = new HashMap<>();
    for (Point point : points) {
      lines.computeIfAbsent(point.name(), name -> new Line(name, query.points())).add(point);
    }
    List<Line> sorted = new ArrayList<>(lines.values());
    sorted.sort((one, other) -> Line.compare(one, other));
    Line others = new Line("others", query.points());
    sorted.stream().skip(most).forEach(others::add);
    return new SeriesView(
        query.metric().toString(),
        query.by().toString(),
        Instant.ofEpochSecond(query.from()),
        query.step(),
        sorted.stream().limit(most).map(line -> line.view(query.metric())).toList(),
        sorted.size() > most ? others.view(query.metric()) : null,
        ignored);
  }

  /** A series that is being added up. */
  private static final class Line {
    private final String name;
    private final long[] tasks;
    private final @Nullable Durations[] times;
    private long sum;

    Line(String name, int points) {
      this.name = name;
      this.tasks = new long[points];
      this.times = new Durations[points];
    }

    static int compare(Line one, Line other) {
      return one.sum == other.sum
          ? one.name.compareTo(other.name)
          : Long.compare(other.sum, one.sum);
    }

    void add(Point point) {
      tasks[point.index()] += point.tasks();
      sum += point.tasks();
      if (!point.times().isEmpty()) {
        times(point.index()).add(point.times());
      }
    }

    void add(Line other) {
      sum += other.sum;
      for (int i = 0; i < tasks.length; i++) {
        tasks[i] += other.tasks[i];
        Durations more = other.times[i];
        if (more != null) {
          times(i).add(more);
        }
      }
    }

    private Durations times(int index) {
      Durations known = times[index];
      if (known == null) {
        known = new Durations();
        times[index] = known;
      }
      return known;
    }

    LineView view(Metric metric) {
      Durations all = new Durations();
      for (Durations some : times) {
        if (some != null) {
          all.add(some);
        }
      }
      return new LineView(
          name,
          sum,
          IntStream.range(0, tasks.length)
              .<@Nullable Number>mapToObj(
                  i -> metric == Metric.THROUGHPUT ? (Number) tasks[i] : seconds(times[i]))
              .toList(),
          metric == Metric.THROUGHPUT ? null : seconds(all));
    }

    private static @Nullable Double seconds(@Nullable Durations times) {
      Double seconds = times == null ? null : times.percentile(PERCENT);
      return seconds == null ? null : Math.round(seconds * PRECISION) / PRECISION;
    }
  }
}
