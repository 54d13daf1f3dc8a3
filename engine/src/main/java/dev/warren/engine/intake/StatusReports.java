package dev.warren.engine.intake;

import dev.warren.engine.api.TaskView;
import dev.warren.engine.db.Database;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Gives a Java client the {@link TaskView} of tasks, as {@code ReportedStatus} reads it: without
 * what is for operators, and with the result as it is stored. Thread-safe.
 */
record StatusReports(Database database, PausedQueues paused) {

  private static final Set<String> SHOWN =
      Set.of(
          "id",
          "task",
          "queue",
          "state",
          "parent",
          "attempts",
          "progress",
          "submittedAt",
          "dueAt",
          "startedAt",
          "finishedAt",
          "error");

  /** Blocks for the database. */
  ObjectNode of(StoredTask task) {
    return of(List.of(task)).get(0);
  }

  /** Blocks for the database. */
  List<ObjectNode> of(List<StoredTask> tasks) {
    List<UUID> finished =
        tasks.stream().filter(task -> task.state().isFinished()).map(StoredTask::id).toList();
    Map<UUID, UUID> retries =
        finished.isEmpty()
            ? Map.of()
            : database.read(() -> new Identity(database).retries(finished));
    List<ObjectNode> reports = new ArrayList<>();
    for (StoredTask task : tasks) {
      ObjectNode report = brief(task);
      Optional.ofNullable(retries.get(task.id()))
          .ifPresent(retry -> report.put("retriedAs", retry.toString()));
      reports.add(report);
    }
    return reports;
  }

  /** Leaves the retry out, which a task that has just changed cannot have. */
  ObjectNode brief(StoredTask task) {
    ObjectNode view = JsonMapper.shared().valueToTree(TaskView.brief(task));
    view.remove("etag");
    JsonNode labels = view.at("/options/labels");
    JsonNode waiting = view.path("waitingFor");
    ObjectNode report = view.retain(SHOWN).removeNulls();
    if (labels.isObject()) {
      report.set("labels", labels);
    }
    StepState.Wait wait = task.waitsFor();
    if (waiting instanceof ObjectNode waits) {
      report.put("held", task.isHeld()).set("waitsFor", waits.retain("reason", "step"));
      if (wait != null) {
        new TreeSet<>(wait.awaitedSignals()).forEach(waits.putArray("signals")::add);
      }
    } else if (task.dueAt() == null && (task.takesTurns() || paused.isPaused(task.queue()))) {
      report.putObject("waitsFor").put("reason", paused.isPaused(task.queue()) ? "pause" : "turn");
    }
    RawValue result = result(task);
    return result == null ? report : report.putRawValue("result", result);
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
