package dev.warren.engine.task;

import dev.warren.Progress;
import dev.warren.wire.TaskError;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a task, with the fields that a reply can change. */
public final class TaskBuilder {

  private final StoredTask before;

  TaskOptions options;
  public TaskState state;
  public int attempts;
  public int retries;
  public @Nullable Instant dueAt;
  public @Nullable String worker;
  public @Nullable Instant startedAt;
  public @Nullable Instant finishedAt;
  public @Nullable Progress progress;
  public @Nullable String result;
  public @Nullable TaskError error;
  public @Nullable GroupPart part;
  public StepState steps;
  public @Nullable Long life;

  public TaskBuilder(StoredTask before) {
    this.before = before;
    this.options = before.options();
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
    this.life = before.life();
  }

  /** The changed task, or the same object if nothing has changed. */
  public StoredTask done() {
    StoredTask after =
        new StoredTask(
            before.id(),
            before.task(),
            before.queue(),
            options,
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
            steps,
            life);
    return after.equals(before) ? before : after;
  }
}
