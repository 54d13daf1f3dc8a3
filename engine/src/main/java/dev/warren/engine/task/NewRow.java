package dev.warren.engine.task;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A new task, with its place in the outbox.
 *
 * @param task in state SCHEDULED or QUEUED, or STARTED after an eager start
 * @param args positional arguments, a JSON array; for a part of a group, its items
 * @param kwargs keyword arguments, a JSON object
 * @param publishAt when the relay may publish it. This is the end of the lease if the caller
 *     publishes the task itself, and null if the task waits until its group is sealed
 * @param accepted whether it can no longer be withdrawn; false while its caller has no answer
 * @param idempotency identifies a repeated request, or null
 */
public record NewRow(
    StoredTask task,
    String args,
    String kwargs,
    @Nullable Instant publishAt,
    boolean accepted,
    @Nullable Idempotency idempotency) {

  /** Whether the relay can publish it at once. */
  public boolean isDue() {
    return publishAt != null
        && !publishAt.isAfter(task.submittedAt())
        && !task.takesTurns()
        && !isStarted();
  }

  /** An accepted task, which the relay or the admission takes when it is due. */
  public static NewRow due(StoredTask task, String args, String kwargs) {
    return new NewRow(
        task,
        args,
        kwargs,
        Objects.requireNonNullElse(task.dueAt(), task.submittedAt()),
        true,
        null);
  }

  /** Whether the engine that stores it may publish it at once, if its queue is open. */
  public boolean isReady() {
    return task.state() == TaskState.QUEUED && !task.takesTurns();
  }

  /** Returns this row with the lease of the engine that stores it, and publishes it itself. */
  public NewRow leasedUntil(Instant end, boolean isAccepted) {
    return new NewRow(task, args, kwargs, end, isAccepted, idempotency);
  }

  /** Returns the claim of a row that is {@linkplain #leasedUntil leased}. */
  public Claim claim() {
    return new Claim(task, args, kwargs, Objects.requireNonNull(publishAt));
  }

  public NewRow keyedBy(@Nullable Idempotency key) {
    return new NewRow(task, args, kwargs, publishAt, accepted, key);
  }

  public boolean isStarted() {
    return task.state() == TaskState.STARTED;
  }

  public Content content() {
    return new Content(args, kwargs);
  }

  public NewRow with(StoredTask other) {
    return new NewRow(other, args, kwargs, publishAt, accepted, idempotency);
  }

  public NewRow with(TaskOptions options) {
    return with(task.with(options));
  }
}
