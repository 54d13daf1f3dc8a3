package dev.warren.engine.intake;

import dev.warren.engine.db.Database;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/** What a client learns of tasks, as {@code ReportedStatus} reads it. Thread-safe. */
record StatusReports(Database database, PausedQueues paused) {

  /** Blocks for the database. */
  Map<String, @Nullable Object> of(StoredTask task) {
    return of(List.of(task)).get(0);
  }

  /** Blocks for the database. */
  List<Map<String, @Nullable Object>> of(List<StoredTask> tasks) {
    List<UUID> finished =
        tasks.stream().filter(task -> task.state().isFinished()).map(StoredTask::id).toList();
    Map<UUID, UUID> retries =
        finished.isEmpty()
            ? Map.of()
            : database.read(() -> new Identity(database).retries(finished));
    List<Map<String, @Nullable Object>> reports = new ArrayList<>();
    for (StoredTask task : tasks) {
      Map<String, @Nullable Object> report = brief(task);
      Optional.ofNullable(retries.get(task.id()))
          .ifPresent(retry -> report.put("retriedAs", retry.toString()));
      reports.add(report);
    }
    return reports;
  }

  /** Leaves the retry out, which a task that has just changed cannot have. */
  Map<String, @Nullable Object> brief(StoredTask task) {
    Map<String, @Nullable Object> report = new LinkedHashMap<>();
    report.put("id", task.id().toString());
    report.put("task", task.task());
    report.put("queue", task.queue());
    report.put("state", task.state().name());
    report.put("held", task.isHeld() ? true : null);
    StepState.Wait wait = task.waitsFor();
    if (wait != null) {
      Map<String, @Nullable Object> waits =
          new TreeMap<>(
              Map.of("reason", wait.reason(), "signals", new TreeSet<>(wait.awaitedSignals())));
      waits.put("step", wait.step());
      report.put("waitsFor", waits);
    } else if (task.dueAt() == null && (task.takesTurns() || paused.isPaused(task.queue()))) {
      report.put("waitsFor", Map.of("reason", paused.isPaused(task.queue()) ? "pause" : "turn"));
    }
    StepState.ParentStep parent = task.steps().parent();
    report.put("parent", parent == null ? null : parent.task().toString());
    report.put("attempts", task.attempts());
    report.put("labels", task.options().labels());
    report.put("progress", task.progress());
    report.put("submittedAt", task.submittedAt().toString());
    report.put("dueAt", Objects.toString(task.dueAt(), null));
    report.put("startedAt", Objects.toString(task.startedAt(), null));
    report.put("finishedAt", Objects.toString(task.finishedAt(), null));
    report.put("error", task.error());
    report.put("result", result(task));
    report.values().removeIf(Objects::isNull);
    return report;
  }

  /** A part of a map has the value of its one item, or the list of its items' values. */
  private static @Nullable RawValue result(StoredTask task) {
    String text = task.result();
    if (text == null) {
      return null;
    }
    return new RawValue(task.part() == null ? text : ItemOutcomes.asResult(text));
  }
}
