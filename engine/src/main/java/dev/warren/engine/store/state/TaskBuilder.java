package dev.warren.engine.store.state;

import dev.warren.Progress;
import dev.warren.engine.store.GroupPart;
import dev.warren.engine.store.StepState;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.TaskState;
import dev.warren.wire.TaskError;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a task, with the fields that a reply can change. */
public final class TaskBuilder {

  private final StoredTask before;

  public TaskState state;
  int attempts;
  int retries;
  public @Nullable Instant dueAt;
  @Nullable String worker;
  @Nullable Instant startedAt;
  public @Nullable Instant finishedAt;
  @Nullable Progress progress;
  @Nullable String result;
  public @Nullable TaskError error;
  @Nullable GroupPart part;
  public StepState steps;

  public TaskBuilder(StoredTask before) {
    this.before = before;
    this.state = before.state();
    this.attempts = before.attempts();
    this.retries = before.retries();
    this.dueAt = before.dueAt();
    this.worker = before.worker();
    this.startedAt = before.startedAt();
    this.finishedAt = before.finishedAt();
    this.progress = before.progress();
    this.result = before.result();
    this.error = before.error();
    this.part = before.part();
    this.steps = before.steps();
  }

  /** The changed task, or the same object if nothing has changed. */
  public StoredTask done() {
    StoredTask after =
        new StoredTask(
            before.id(),
            before.task(),
            before.queue(),
            before.options(),
            state,
            attempts,
            retries,
            dueAt,
            worker,
            before.submittedAt(),
            startedAt,
            finishedAt,
            progress,
            result,
            error,
            part,
            steps);
    return after.equals(before) ? before : after;
  }
}
