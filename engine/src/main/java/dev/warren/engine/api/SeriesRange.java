package dev.warren.engine.api;

import dev.warren.engine.history.TaskSeries;
import dev.warren.wire.RefusalException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The points of a chart. They begin at multiples of the step, and all of them are complete.
 *
 * @param from the start of the first point, in seconds since 1970
 * @param to the end of the last point, in seconds since 1970
 * @param step the seconds between two points
 */
record SeriesRange(long from, long to, int step) {

  static final int MOST_POINTS = 300;
  private static final int USUAL_POINTS = 100;

  /** By their names, the shortest first. */
  private static final Map<String, Integer> STEPS = new LinkedHashMap<>();

  static {
    STEPS.put("5s", TaskSeries.STEP);
    STEPS.put("30s", 30);
    STEPS.put("1m", 60);
    STEPS.put("5m", TaskSeries.MERGED_STEP);
    STEPS.put("1h", 3_600);
  }

  /**
   * Chooses what the caller leaves open: the last 100 steps, and the shortest possible step.
   *
   * @throws RefusalException {@code invalid-parameter} if the step is unknown or too short for the
   *     range
   */
  static SeriesRange of(
      @Nullable String step, @Nullable Instant from, @Nullable Instant to, Instant now) {
    Integer named = step == null ? null : STEPS.get(step);
    if (step != null && named == null) {
      throw RefusalException.invalid("step", "must be one of " + String.join(", ", STEPS.keySet()));
    }
    long written = now.getEpochSecond() - TaskSeries.STEP; // later counts are not complete
    long end = to == null ? written : Math.min(written, to.getEpochSecond());
    long begin =
        from == null
            ? end - (long) USUAL_POINTS * (named == null ? TaskSeries.STEP : named)
            : from.getEpochSecond();
    if (begin > end) {
      throw RefusalException.invalid("from", "must be earlier than 'to', and in the past");
    }
    for (Map.Entry<String, Integer> possible : STEPS.entrySet()) {
      SeriesRange range = aligned(begin, end, possible.getValue());
      if (range.isPossible(now)) {
        if (named != null && named < range.step) {
          throw RefusalException.invalid(
              "step", "must be %s or longer for this time range".formatted(possible.getKey()));
        }
        return named == null ? range : aligned(begin, end, named);
      }
    }
    throw RefusalException.invalid("from", "must be at most 300 hours earlier than 'to'");
  }

  private static SeriesRange aligned(long begin, long end, int step) {
    return new SeriesRange(
        Math.floorDiv(begin, step) * step, Math.floorDiv(end, step) * step, step);
  }

  /** Older counts are merged, so that shorter steps would show peaks and gaps. */
  private boolean isPossible(Instant now) {
    return (to - from) / step <= MOST_POINTS
        && (step >= TaskSeries.MERGED_STEP || from >= TaskSeries.detailedSince(now));
  }
}
