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
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
    Map<String, List<Point>> byName = points.stream().collect(Collectors.groupingBy(Point::name));
    List<List<Point>> lines = new ArrayList<>(byName.values());
    lines.sort(
        Comparator.comparingLong(SeriesView::sum)
            .reversed()
            .thenComparing(line -> line.get(0).name()));
    List<Point> others = lines.stream().skip(most).flatMap(List::stream).toList();
    return new SeriesView(
        query.metric().toString(),
        query.by().toString(),
        Instant.ofEpochSecond(query.from()),
        query.step(),
        lines.stream().limit(most).map(line -> view(line.get(0).name(), line, query)).toList(),
        others.isEmpty() ? null : view("others", others, query),
        ignored);
  }

  private static long sum(List<Point> points) {
    return points.stream().mapToLong(Point::tasks).sum();
  }

  /** Adds up points to one series. */
  private static LineView view(String name, List<Point> points, SeriesQuery query) {
    boolean isCount = query.metric() == Metric.THROUGHPUT;
    long[] tasks = new long[query.points()];
    Durations[] times = new Durations[tasks.length];
    Arrays.setAll(times, i -> new Durations());
    for (Point point : points) {
      tasks[point.index()] += point.tasks();
      times[point.index()].add(point.times());
    }
    Durations all = new Durations();
    List<@Nullable Number> values = new ArrayList<>();
    for (int i = 0; i < tasks.length; i++) {
      all.add(times[i]);
      values.add(isCount ? (Number) tasks[i] : seconds(times[i]));
    }
    return new LineView(name, sum(points), values, isCount ? null : seconds(all));
  }

  private static @Nullable Double seconds(Durations times) {
    Double seconds = times.percentile(PERCENT);
    return seconds == null ? null : Math.round(seconds * PRECISION) / PRECISION;
  }
}
