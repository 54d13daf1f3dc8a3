package dev.warren.producer.task;

import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Finds tasks that other programs have submitted. Blocks for the database. */
@Component
public final class ObservedLookup {

  private final ObservedTasks store;
  private final ReadLimiter readLimiter;
  private final JsonMapper json;
  private final KnownSecrets secrets;

  ObservedLookup(
      ObservedTasks store, ReadLimiter readLimiter, JsonMapper json, KnownSecrets secrets) {
    this.store = store;
    this.readLimiter = readLimiter;
    this.json = json;
    this.secrets = secrets;
  }

  /**
   * The task as it is now.
   *
   * @throws ProblemException {@code task-not-found}, or {@code overloaded}
   */
  public StoredTask find(UUID id) {
    return readLimiter.call(() -> store.find(id)).orElseThrow(() -> TaskLookup.unknown(id));
  }

  /**
   * The task that a path names: by its UUID, or by the id that its caller chose.
   *
   * @throws ProblemException {@code invalid-parameter} if it is neither
   */
  public UUID id(String text) {
    UUID id = ObservedTask.idOf(text);
    return id.toString().equalsIgnoreCase(text) || messageId(id) != null ? id : Parameters.id(text);
  }

  /** The id that the task's caller chose; null if it is the text of the UUID. */
  public @Nullable String messageId(UUID id) {
    return readLimiter.call(() -> store.messageIds(List.of(id))).get(id);
  }

  /** The task as callers see it. Throws as {@link #find} does. */
  TaskView view(UUID id) {
    return TaskView.observed(find(id), null, messageId(id));
  }

  /** The arguments of the task as Python writes them, each as a JSON string. */
  ArgumentsView arguments(UUID id) {
    String task = find(id).task();
    return readLimiter
        .call(() -> store.arguments(id))
        .map(
            call ->
                new ArgumentsView(
                    json.writeValueAsString(secrets.hideObserved(task, call.args())),
                    json.writeValueAsString(secrets.hideObserved(task, call.kwargs()))))
        .orElseThrow(() -> TaskLookup.unknown(id));
  }

  /** The tasks of the task's chain or chord. Throws as {@link #find} does. */
  ObservedTasks.Workflow workflow(UUID id) {
    find(id);
    return readLimiter.call(() -> store.workflow(id));
  }
}
