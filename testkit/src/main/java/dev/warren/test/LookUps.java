package dev.warren.test;

import dev.warren.TaskId;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.StoredTask;
import dev.warren.test.rig.Rig;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the kit's store what the console asks. No task begins for that. Thread-safe. */
record LookUps(Rig rig) {
  private static final int PAGE = 500;

  /** The oldest first. */
  List<TaskId<Object>> search(String text) {
    TaskFilter filter;
    try {
      filter = new TaskFilterReader("search", rig.clock().instant()).read(text);
    } catch (RefusalException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return rig.ask(QueryStore.class, store -> all(store, filter));
  }

  private static List<TaskId<Object>> all(QueryStore store, TaskFilter filter) {
    List<TaskId<Object>> ids = new ArrayList<>();
    TaskQuery.Place next = null;
    do {
      FoundTasks page = store.list(new TaskQuery(Set.of(), null, null, null, filter, next, PAGE));
      page.tasks().forEach(task -> ids.add(TaskId.of(task.id().toString())));
      next = page.next();
    } while (next != null);
    Collections.reverse(ids);
    return ids;
  }

  List<StepStatus> steps(TaskId<?> id) {
    StoredTask task = find(id);
    return rig
        .ask(StepStore.class, store -> store.timeline(task.id(), 0, Integer.MAX_VALUE, false))
        .steps()
        .stream()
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
        QueryStore.class,
        store ->
            store.attempts(task).stream()
                .map(attempt -> status(attempt, store.log(task, attempt.number()).orElse("[]")))
                .toList());
  }

  private static AttemptStatus status(Attempt attempt, String log) {
    String type = attempt.errorType();
    return new AttemptStatus(
        attempt.number(),
        type == null ? null : text(type, attempt.errorMessage()),
        Json.forTrees()
            .readTree(log)
            .valueStream()
            .map(line -> line.path("text").asString())
            .toList());
  }

  private static String text(String type, @Nullable String message) {
    return message == null || message.isEmpty() ? type : type + ": " + message;
  }

  private StoredTask find(TaskId<?> id) {
    return rig.ask(QueryStore.class, store -> store.find(id.uuid()))
        .orElseThrow(() -> new AssertionError("the store has no task " + id));
  }
}
