package dev.warren.engine.intake;

import dev.warren.engine.task.StoredTask;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/** What a client learns of a task. */
public final class StatusReport {

  private StatusReport() {}

  /** Returns a task as {@code ReportedStatus} reads it. */
  public static Map<String, @Nullable Object> of(StoredTask task) {
    Map<String, @Nullable Object> report = new LinkedHashMap<>();
    report.put("id", task.id().toString());
    report.put("task", task.task());
    report.put("queue", task.queue());
    report.put("state", task.state().name());
    report.put("held", task.isHeld() ? true : null);
    report.put("attempts", task.attempts());
    report.put("labels", task.options().labels());
    report.put("progress", task.progress());
    report.put("submittedAt", task.submittedAt().toString());
    report.put("dueAt", Objects.toString(task.dueAt(), null));
    report.put("startedAt", Objects.toString(task.startedAt(), null));
    report.put("finishedAt", Objects.toString(task.finishedAt(), null));
    report.put("error", task.error());
    report.put("result", task.result() == null ? null : new RawValue(task.result()));
    report.values().removeIf(Objects::isNull);
    return report;
  }
}
