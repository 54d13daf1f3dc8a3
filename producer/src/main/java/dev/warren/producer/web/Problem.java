package dev.warren.producer.web;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of problem that the API answers with. A kind's {@link #type} never changes: callers
 * decide by it.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9457">RFC 9457: Problem Details for HTTP APIs</a>
 */
public enum Problem {
  BAD_REQUEST(400, "bad-request", "The request is not valid HTTP"),
  MALFORMED_JSON(400, "malformed-json", "The body is not valid JSON"),
  JSON_LIMITS(400, "json-limits", "The JSON is beyond what is accepted"),
  UNAUTHENTICATED(401, "unauthenticated", "The caller is not known"),
  FORBIDDEN(403, "forbidden", "The caller may not do this"),
  READ_ONLY(403, "read-only", "This producer only reads"),
  NOT_FOUND(404, "not-found", "There is nothing at this path"),
  TASK_NOT_FOUND(404, "task-not-found", "The task is not known"),
  QUEUE_NOT_FOUND(404, "queue-not-found", "The queue is not known"),
  GROUP_NOT_FOUND(404, "group-not-found", "The group is not known"),
  WORKER_NOT_FOUND(404, "worker-not-found", "The worker is not known"),
  SCHEDULE_NOT_FOUND(404, "schedule-not-found", "The schedule is not known"),
  LIMIT_NOT_FOUND(404, "limit-not-found", "The limit is not known"),
  ERROR_NOT_FOUND(404, "error-not-found", "The error is not known"),
  OPERATION_NOT_FOUND(404, "operation-not-found", "The bulk operation is not known"),
  MESSAGE_NOT_FOUND(404, "message-not-found", "The queue has no such dead letter"),
  METHOD_NOT_ALLOWED(405, "method-not-allowed", "The method is not allowed here"),
  NOT_ACCEPTABLE(406, "not-acceptable", "Only application/json is offered"),
  REQUEST_TIMEOUT(408, "request-timeout", "The body did not arrive in time"),
  IN_PROGRESS(409, "in-progress", "A request with the same key is under way"),
  ALREADY_TERMINAL(409, "already-terminal", "The task has finished"),
  NOT_TERMINAL(409, "not-terminal", "The task or its undo is not done"),
  NOT_RUNNING(409, "not-running", "The task does not run"),
  PART_OF_GROUP(409, "part-of-group", "The task is a part of a group"),
  DUPLICATE(409, "duplicate", "Another task holds the unique key"),
  ALREADY_RETRIED(409, "already-retried", "The task is not retried twice"),
  CANNOT_RUN_AGAIN(409, "cannot-run-again", "The stored task of the message does not run again"),
  NOT_HELD(409, "not-held", "The task is not held"),
  NEEDS_CHOICE(409, "needs-choice", "The task needs a choice"),
  NOT_STOPPED(409, "not-stopped", "The task has stopped no key"),
  NOT_STORED(409, "not-stored", "The task was only observed"),
  DEAD_LETTERS_BUSY(409, "dead-letters-busy", "Another call reads the queue's dead letters"),
  COMMAND_REFUSED(409, "command-refused", "The worker refuses the command"),
  NOT_DECLARED(409, "not-declared", "No code declares the schedule"),
  MANAGED_BY_CODE(409, "managed-by-code", "The code of workers declares the schedule"),
  TOO_MANY_SIGNALS(409, "too-many-signals", "The task has got too many signals"),
  TOKEN_EXPIRED(409, "token-expired", "The dry run is too old"),
  ARGUMENTS_REMOVED(410, "arguments-removed", "The task's arguments are removed"),
  OUTPUT_REMOVED(410, "output-removed", "The task's values and streams are removed"),
  PRECONDITION_FAILED(
      412, "precondition-failed", "It is not in the state that the request expects"),
  PAYLOAD_TOO_LARGE(413, "payload-too-large", "The body is too large"),
  URI_TOO_LONG(414, "uri-too-long", "The URI is too long"),
  UNSUPPORTED_MEDIA_TYPE(415, "unsupported-media-type", "Only application/json is accepted"),
  EXPECTATION_FAILED(417, "http-417", "Only 100-continue may be expected"),
  INVALID_TASK(422, "invalid-task", "The task is not valid"),
  INVALID_SCHEDULE(422, "invalid-schedule", "The schedule is not valid"),
  INVALID_SIGNAL(422, "invalid-signal", "The signal does not fit its wait"),
  INVALID_LIMIT(422, "invalid-limit", "The limit is not valid"),
  NEVER_FIRES(422, "never-fires", "The schedule never fires"),
  TOO_MANY_TICKS(422, "too-many-ticks", "The time range has too many ticks"),
  INVALID_PARAMETER(422, "invalid-parameter", "A parameter is not valid"),
  TOKEN_REQUIRED(422, "token-required", "A dry run must come first"),
  TOKEN_MISMATCH(422, "token-mismatch", "The token belongs to another dry run"),
  IDEMPOTENCY_MISMATCH(422, "idempotency-mismatch", "The key was used with another request"),
  QUEUE_FULL(429, "queue-full", "The queue is full"),
  RATE_LIMITED(429, "rate-limited", "The caller comes too often"),
  TOO_MANY_OPERATIONS(429, "too-many-operations", "Too many bulk operations run"),
  HEADERS_TOO_LARGE(431, "headers-too-large", "The request's headers are too large"),
  INTERNAL(500, "internal", "The producer failed"),
  NOT_IMPLEMENTED(501, "not-implemented", "The request needs what is not implemented"),
  OVERLOADED(503, "overloaded", "Too much is under way"),
  DB_UNAVAILABLE(503, "db-unavailable", "The database cannot be reached"),
  BROKER_UNAVAILABLE(503, "broker-unavailable", "The broker cannot be reached"),
  BROKER_BLOCKED(503, "broker-blocked", "The broker takes no messages"),
  NO_SUCH_QUEUE(503, "no-such-queue", "The queue is missing on the broker"),
  STORE_FULL(503, "store-full", "Too many tasks are unfinished"),
  TOO_MANY_WAITERS(503, "too-many-waiters", "Too many calls wait for results"),
  DRAINING(503, "draining", "The producer is about to end"),
  IDENTITY_UNAVAILABLE(503, "identity-unavailable", "Tokens cannot be verified"),
  OUTCOME_UNKNOWN(504, "outcome-unknown", "Nobody knows whether the task was accepted"),
  WORKER_SILENT(504, "worker-silent", "The worker does not answer"),
  HTTP_VERSION(505, "http-505", "Only HTTP/1.0 and HTTP/1.1 are offered");

  private static final String URN = "urn:warren:problem:";

  private final int status;
  private final String slug;
  private final String title;

  Problem(int status, String slug, String title) {
    this.status = status;
    this.slug = slug;
    this.title = title;
  }

  public int status() {
    return status;
  }

  public String type() {
    return URN + slug;
  }

  /** Returns when to retry. A full queue soon has room again; a broker needs longer to recover. */
  Optional<Duration> retryAfter() {
    return switch (this) {
      case IN_PROGRESS,
          DEAD_LETTERS_BUSY,
          QUEUE_FULL,
          OVERLOADED,
          NO_SUCH_QUEUE,
          TOO_MANY_WAITERS ->
          Optional.of(Duration.ofSeconds(1));
      case DB_UNAVAILABLE,
          BROKER_UNAVAILABLE,
          BROKER_BLOCKED,
          STORE_FULL,
          DRAINING,
          IDENTITY_UNAVAILABLE ->
          Optional.of(Duration.ofSeconds(5));
      case TOO_MANY_OPERATIONS -> Optional.of(Duration.ofSeconds(10));
      default -> Optional.empty();
    };
  }

  /** The end of the type and the title, for the API's document. */
  public String summary() {
    return "%s: %s".formatted(slug, title);
  }

  /**
   * The members of a problem document.
   *
   * @param detail describes this occurrence for people; null if the title is enough
   * @param members describe this occurrence for machines
   */
  Map<String, Object> document(@Nullable String detail, Map<String, ?> members) {
    Map<String, Object> document = document(type(), title, status);
    if (detail != null) {
      document.put("detail", detail);
    }
    document.putAll(members);
    return document;
  }

  /** The members of the document for a status that the container or Spring has set. */
  static Map<String, Object> documentOf(int status) {
    return ofStatus(status)
        .map(problem -> problem.document(null, Map.of()))
        .orElseGet(() -> document(URN + "http-" + status, "HTTP status " + status, status));
  }

  private static Map<String, Object> document(String type, String title, int status) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("type", type);
    document.put("title", title);
    document.put("status", status);
    return document;
  }

  /** The first problem of a status is the general one. */
  private static Optional<Problem> ofStatus(int status) {
    return Arrays.stream(values()).filter(problem -> problem.status == status).findFirst();
  }
}
