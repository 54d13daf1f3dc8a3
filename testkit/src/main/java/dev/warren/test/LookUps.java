package dev.warren.test;

import dev.warren.TaskId;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.StoredTask;
import dev.warren.test.rig.Rig;
import dev.warren.wire.LogLine;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.StepRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the kit's store what the console asks. No task begins for that. Thread-safe. */
record LookUps(Rig rig) {
  private static final int PAGE = 500;

  /** The oldest first. */
  List<TaskId<Object>> search(String text) {
    List<TaskId<Object>> ids = new ArrayList<>();
    try {
      for (String next = ""; next != null; ) {
        String cursor = next;
        QueriesApi.Found page =
            rig.ask(QueriesApi.class, api -> api.search(ApiCaller.TEST, text, cursor, PAGE));
        page.tasks().forEach(task -> ids.add(TaskId.of(task.id().toString())));
        next = page.next();
      }
    } catch (RefusalException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    Collections.reverse(ids);
    return ids;
  }

  List<StepStatus> steps(TaskId<?> id) {
    StoredTask task = find(id);
    return rig.ask(QueriesApi.class, api -> api.stepRecords(task)).stream()
        .map(LookUps::status)
        .toList();
  }

  private static StepStatus status(StepRecord step) {
    TaskError error = step.error();
    return new StepStatus(
        step.name(),
        step.kind().name(),
        error == null ? null : text(error.type(), error.message()),
        step.child() == null ? null : TaskId.of(step.child().toString()),
        step.startedAt(),
        step.endedAt());
  }

  List<AttemptStatus> attempts(TaskId<?> id) {
    StoredTask task = find(id);
    return rig.ask(
        QueriesApi.class,
        api ->
            api.attempts(task).stream()
                .map(attempt -> status(attempt, api.log(task, attempt.number())))
                .toList());
  }

  private static AttemptStatus status(Attempt attempt, List<LogLine> log) {
    String type = attempt.errorType();
    return new AttemptStatus(
        attempt.number(),
        type == null ? null : text(type, attempt.errorMessage()),
        log.stream().map(LogLine::text).toList());
  }

  private static String text(String type, @Nullable String message) {
    return message == null || message.isEmpty() ? type : type + ": " + message;
  }

  private StoredTask find(TaskId<?> id) {
    return rig.ask(QueriesApi.class, store -> store.find(id.uuid()))
        .orElseThrow(() -> new AssertionError("the store has no task " + id));
  }
}
