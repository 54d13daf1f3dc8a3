package dev.warren.engine.problem;

import dev.warren.engine.load.GaugeRows;
import dev.warren.wire.step.PlanFormat;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows the list of problems as gauges. One thread writes them; a scrape reads only memory. */
final class ProblemMeters {
  private static final int MOST_NAMES = 500;
  private static final double MILLIS = 1_000;

  private final GaugeRows problems;
  private final GaugeRows held;
  private final GaugeRows undos;
  private final GaugeRows keys;
  private final GaugeRows turns;
  private final GaugeRows oldestTurn;

  ProblemMeters(MeterRegistry registry) {
    problems =
        new GaugeRows(registry, "warren.problems", null, "tasks that a problem concerns, or 1");
    held =
        new GaugeRows(registry, "warren.tasks.held", null, "durable tasks that wait for a repair");
    undos =
        new GaugeRows(
            registry, "warren.undo.stuck", null, "undos that have failed, or wait for too long");
    keys =
        new GaugeRows(registry, "warren.keys.stopped", null, "keys that a failed task has stopped");
    turns =
        new GaugeRows(registry, "warren.queue.turns", null, "due tasks behind a limit or a key");
    oldestTurn =
        new GaugeRows(
            registry,
            "warren.queue.turns.oldest",
            "seconds",
            "time since the oldest task behind a limit or a key is due");
  }

  /**
   * Updates all gauges.
   *
   * @param stored null if the database has not answered
   */
  void show(Situation is, List<FoundProblem> all, StoredProblems.@Nullable Reading stored) {
    Map<Tags, Double> byCause = new HashMap<>();
    Map<Tags, Double> byTask = new HashMap<>();
    double stuckUndos = 0;
    for (Cause cause : Cause.values()) {
      byCause.put(tags(cause, null), 0.0);
    }
    for (FoundProblem one : all) {
      // A key may identify a customer.
      boolean isNamed = byCause.size() < MOST_NAMES && !one.cause().kind().equals("key");
      byCause.merge(
          tags(one.cause(), isNamed ? one.name() : null), (double) one.count(), Double::sum);
      if (one.cause() == Cause.TASKS_HELD) {
        byTask.put(Tags.of("task", String.valueOf(one.name())), (double) one.count());
      }
      if (one.cause().kind().equals("undo")
          || (one.cause() == Cause.TASKS_HELD && PlanFormat.UNDO.equals(one.name()))) {
        stuckUndos += one.count();
      }
    }
    problems.show(byCause);
    held.show(byTask);
    undos.show(Map.of(Tags.empty(), stored == null ? Double.NaN : stuckUndos));
    keys.show(Map.of(Tags.empty(), stored == null ? Double.NaN : stored.stoppedKeys()));
    showTurns(is, stored == null ? null : is.store().census());
  }

  private void showTurns(Situation is, @Nullable Census census) {
    Map<Tags, Double> tasks = new HashMap<>();
    Map<Tags, Double> ages = new HashMap<>();
    if (census != null) {
      Map<String, Census.Turns> byQueue = census.turns();
      for (Situation.QueueSituation queue : is.queues()) {
        Census.Turns its = byQueue.getOrDefault(queue.name(), new Census.Turns(0, null));
        Instant oldest = its.oldest();
        Tags tags = Tags.of("queue", queue.name());
        tasks.put(tags, (double) its.tasks());
        ages.put(tags, oldest == null ? 0 : Duration.between(oldest, is.now()).toMillis() / MILLIS);
      }
    }
    turns.show(tasks);
    oldestTurn.show(ages);
  }

  private static Tags tags(Cause cause, @Nullable String name) {
    return Tags.of(
        "code", cause.code(), "level", cause.level().code(), "name", name == null ? "" : name);
  }
}
