package dev.warren.engine.claim;

import dev.warren.engine.claim.DueTasks.Lane;
import dev.warren.engine.claim.DueTasks.Row;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Decides how many tasks each queue of one worker may give to a claim, and where the search for
 * them begins. Not thread-safe.
 *
 * <p>Queues take turns by stride scheduling, so tasks begin in proportion to the weights. A queue
 * that was empty gets no extra turns.
 *
 * <p>A long transaction elsewhere keeps claimed rows in the index of due tasks. So a search begins
 * where the last one has ended, and at the start only as often as is cheap.
 */
final class QueueTurns {

  /** A transaction commits later than its timestamps say. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  /** Searches from the start take at most this part of the time. */
  private static final int FULL_SEARCH_SHARE = 20;

  /**
   * Only such a search finds a task that was committed late, so one slow claim must not end them.
   */
  private static final Duration MAX_BETWEEN_FULL_SEARCHES = Duration.ofSeconds(3);

  private static final class Line {
    double pass;
    boolean hasBacklog = true;
    Instant cursor = Instant.EPOCH;
  }

  private final Map<String, Line> lines = new HashMap<>();
  private final LongSupplier nanoTime;
  private Deadline fullSearch = Deadline.in(Duration.ZERO);
  private boolean isFullSearch;
  private long beganNanos;

  QueueTurns(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns the lanes of a claim, in their order. Call {@link #claimed} after it. */
  List<Lane> lanes(Map<String, Integer> weights, int limit) {
    lines.keySet().retainAll(weights.keySet());
    double lowest = lines.values().stream().mapToDouble(line -> line.pass).min().orElse(0);
    int competing = 0;
    for (Map.Entry<String, Integer> queue : weights.entrySet()) {
      Line line = lines.computeIfAbsent(queue.getKey(), name -> new Line());
      line.pass = Math.max(line.pass, lowest);
      competing += line.hasBacklog ? queue.getValue() : 0;
    }
    isFullSearch = fullSearch.hasPassed();
    beganNanos = nanoTime.getAsLong();
    List<Lane> lanes = new ArrayList<>();
    for (Map.Entry<String, Integer> queue : weights.entrySet()) {
      Line line = line(queue.getKey());
      int total = competing + (line.hasBacklog ? 0 : queue.getValue());
      int share = (int) Math.ceil((double) limit * queue.getValue() / total);
      lanes.add(new Lane(queue.getKey(), share, isFullSearch ? Instant.EPOCH : line.cursor));
    }
    lanes.sort(Comparator.comparingDouble(lane -> line(lane.queue()).pass));
    return lanes;
  }

  /** Notes what a claim has found. Returns whether it has left no due task. */
  boolean claimed(Map<String, Integer> weights, DueTasks.Request request, List<Row> rows) {
    if (isFullSearch) {
      Duration pause = Duration.ofNanos(FULL_SEARCH_SHARE * (nanoTime.getAsLong() - beganNanos));
      fullSearch =
          Deadline.in(Collections.min(List.of(pause, MAX_BETWEEN_FULL_SEARCHES)), nanoTime);
    }
    Map<String, Integer> counts = new HashMap<>();
    long bytes = 0;
    for (Row row : rows) {
      counts.merge(row.task().queue(), 1, Integer::sum);
      bytes += row.bytes();
      if (row.priority() == 0) {
        line(row.task().queue()).cursor = row.dueSince();
      }
    }
    boolean isDrained = true;
    int left = bytes < DueTasks.MAX_BYTES ? request.limit() : 0;
    double served = 0;
    List<Line> empty = new ArrayList<>();
    for (Lane lane : request.lanes()) {
      Line line = line(lane.queue());
      int count = counts.getOrDefault(lane.queue(), 0);
      boolean isEmpty = count < Math.min(left, lane.share());
      left -= count;
      if (count > 0) {
        served = Math.max(served, line.pass);
        line.pass += (double) count / Objects.requireNonNull(weights.get(lane.queue()));
        line.hasBacklog = true;
      }
      if (isEmpty) {
        line.hasBacklog = false;
        line.cursor = request.now().minus(MARGIN);
        empty.add(line);
      }
      isDrained &= isEmpty;
    }
    for (Line line : empty) {
      line.pass = Math.max(line.pass, served);
    }
    return isDrained;
  }

  private Line line(String queue) {
    return Objects.requireNonNull(lines.get(queue));
  }
}
