package dev.warren.wire;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * A task's state or result, as {@link WireFormat} writes and reads it.
 *
 * @param taskId the task's id
 * @param status the state
 * @param result any object that Jackson can write; a {@code JsonNode} when read. For SUCCESS, the
 *     value. For PROGRESS, {@code current} and {@code total}. For FAILURE of a chunk, the list of
 *     values of the items before the failing one, if the caller requested it. Null otherwise
 * @param error the reason for FAILURE, RETRY and REVOKED; null otherwise
 * @param worker the worker's name, or null if unknown
 * @param attempt the number of the attempt; 1 is the first, 0 means unknown
 * @param extras the parts that only some replies have
 * @param started when this attempt began
 * @param done when this attempt ended
 */
public record ReplyMessage(
    String taskId,
    TaskStatus status,
    @Nullable Object result,
    @Nullable TaskError error,
    @Nullable String worker,
    int attempt,
    ReplyExtras extras,
    ReplyTime started,
    ReplyTime done) {

  /** Creates a reply with its times; each may be null. */
  public ReplyMessage(
      String taskId,
      TaskStatus status,
      @Nullable Object result,
      @Nullable TaskError error,
      @Nullable String worker,
      int attempt,
      @Nullable Instant startedAt,
      @Nullable Instant doneAt,
      ReplyExtras extras) {
    this(
        taskId,
        status,
        result,
        error,
        worker,
        attempt,
        extras,
        ReplyTime.of(startedAt),
        ReplyTime.of(doneAt));
  }

  /** Creates a reply without extras. */
  public ReplyMessage(
      String taskId,
      TaskStatus status,
      @Nullable Object result,
      @Nullable TaskError error,
      @Nullable String worker,
      int attempt,
      @Nullable Instant startedAt,
      @Nullable Instant doneAt) {
    this(taskId, status, result, error, worker, attempt, startedAt, doneAt, ReplyExtras.NONE);
  }

  /** Returns when this attempt began, or null. Each call may parse a text. */
  public @Nullable Instant startedAt() {
    return started.get();
  }

  /** Returns when this attempt ended, or null. Each call may parse a text. */
  public @Nullable Instant doneAt() {
    return done.get();
  }

  /** Returns when the next attempt is due, for RETRY; or null. */
  public @Nullable Instant dueAt() {
    return extras.dueAt();
  }

  /** Returns this reply with another form of its result. */
  public ReplyMessage withResult(Object other) {
    return new ReplyMessage(taskId, status, other, error, worker, attempt, extras, started, done);
  }

  /** Returns this reply without the log. */
  ReplyMessage withoutLog() {
    ReplyExtras rest =
        new ReplyExtras(dueAt(), List.of(), extras.isDecided())
            .about(extras.ticket(), extras.life(), extras.lineage());
    return new ReplyMessage(taskId, status, result, error, worker, attempt, rest, started, done);
  }

  /**
   * Returns this reply as a failure, because its result cannot be sent. A reply with an error keeps
   * this error.
   */
  ReplyMessage failed(String why) {
    TaskError failure = error != null ? error : new TaskError("ResultNotEncodable", why, null);
    return new ReplyMessage(
        taskId,
        TaskStatus.FAILURE,
        null,
        failure,
        worker,
        attempt,
        ReplyExtras.NONE.about(extras.ticket(), extras.life(), extras.lineage()),
        started,
        done);
  }

  /** Returns about how many bytes it has, if {@link WireFormat#encodeResult} has written it. */
  public long size() {
    long size = result instanceof RawValue json ? json.rawValue().toString().length() : 0;
    if (error != null) {
      size += error.message().length() + String.valueOf(error.trace()).length();
    }
    return size + extras.log().stream().mapToLong(line -> line.text().length()).sum();
  }
}
