package dev.warren.engine.observe;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.ObservedTask.Call;
import dev.warren.engine.task.ObservedTask.Step;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.wire.ProbeMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.ShortText;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the events of tasks that Celery's and Warren's workers, and Celery's clients, send.
 * Thread-safe.
 *
 * @see <a href="https://docs.celeryq.dev/en/stable/userguide/monitoring.html#task-events">Celery's
 *     events</a>
 * @param queueOf gives the queue of a worker that has only one; null for others
 * @param unreadable called for each event that cannot be read, or is one too many
 */
record TaskEventReader(
    JsonMapper json, Function<String, @Nullable String> queueOf, Clock clock, Runnable unreadable) {

  /** Celery's and Warren's workers put at most 100 into a message. */
  private static final int MOST_EVENTS = 1_000;

  private static final int LONGEST_NAME = 300;
  private static final int LONGEST_TEXT = 1_000;
  private static final int LONGEST_TRACE = 2_000;

  /** A worker whose clock is wrong must not put its tasks before or behind all others. */
  private static final Duration OLDEST = Duration.ofHours(1);

  private static final double MICROS = 1e6;

  /** No clock is that wrong, and each database has these timestamps. */
  private static final double LATEST = 4e9;

  /** Some versions of Celery report this wrapper of billiard's. The trace ends with the cause. */
  private static final String WRAPPER = "ExceptionWithTraceback";

  private static final Pattern RAISED =
      Pattern.compile("\\n([\\w.]{1,300}+):? ?(.{0,1000}+)\\s*+\\z");

  /** An exception as Python writes it: {@code ValueError('bad', 42)}; the end may be cut. */
  private static final Pattern EXCEPTION = Pattern.compile("(?s)([\\w.]{1,300})\\((.*?),?\\)?");

  /** One text in quotation marks, without escapes. */
  private static final Pattern QUOTED = Pattern.compile("(?s)(['\"])([^'\"\\\\]*+)\\1");

  /**
   * Reads a message, which has one event or a list. Anyone who may publish can send others, so only
   * the first 1,000 events of a message are read.
   */
  List<ObservedTask> read(byte[] body) {
    List<ObservedTask> tasks = new ArrayList<>();
    try {
      JsonNode events = json.readTree(body);
      for (JsonNode event : events.isArray() ? events : List.of(events)) {
        if (tasks.size() < MOST_EVENTS) {
          read(event, tasks);
        } else {
          unreadable.run();
        }
      }
    } catch (JacksonException e) {
      unreadable.run();
    }
    return tasks;
  }

  private void read(JsonNode event, List<ObservedTask> tasks) {
    TaskState state = state(event);
    if (state == null || isProbe(event)) {
      return; // an event of the application's own, or of Warren's
    }
    UUID id = id(event, "uuid");
    double seconds = event.path("timestamp").asDouble(0);
    if (id == null || !(seconds > 0 && seconds < LATEST)) {
      unreadable.run();
      return;
    }
    Instant at = Instant.EPOCH.plus(Duration.ofNanos((long) (seconds * MICROS) * 1_000));
    boolean isOfClient = type(event).equals("task-sent");
    String worker = isOfClient ? null : text(event, "hostname", LONGEST_NAME);
    Call call = call(event, worker);
    Instant due = call.dueAt();
    boolean isLater = state == TaskState.QUEUED && due != null && due.isAfter(at);
    Step step =
        new Step(
            isLater ? TaskState.SCHEDULED : state,
            at,
            event.path("clock").asLong(0),
            worker,
            state == TaskState.SUCCEEDED ? text(event, "result", LONGEST_TEXT) : null,
            error(event));
    tasks.add(
        new ObservedTask(
            id,
            call,
            step,
            Math.max(0, event.path("retries").asInt(0)),
            submittedAt(at),
            state == TaskState.STARTED ? at : null));
  }

  /**
   * Whether an event names a probe of the search for lost tasks. Celery's own uses of that task
   * have arguments. The probe's other events lack a name, so they store nothing.
   */
  private static boolean isProbe(JsonNode event) {
    return event.path("name").asString("").equals(ProbeMessage.TASK)
        && event.path("args").asString("").matches("(\\(\\)|\\[])?")
        && event.path("kwargs").asString("").matches("(\\{})?");
  }

  private static String type(JsonNode event) {
    return event.path("type").asString("");
  }

  private static @Nullable TaskState state(JsonNode event) {
    return switch (type(event)) {
      case "task-sent", "task-received" -> TaskState.QUEUED;
      case "task-started" -> TaskState.STARTED;
      case "task-retried" -> TaskState.RETRYING;
      case "task-succeeded" -> TaskState.SUCCEEDED;
      case "task-failed" -> TaskState.FAILED;
      case "task-revoked" ->
          event.path("expired").asBoolean(false) ? TaskState.EXPIRED : TaskState.REVOKED;
      case "task-rejected" ->
          event.path("requeue").asBoolean(false) ? TaskState.QUEUED : TaskState.FAILED;
      default -> null;
    };
  }

  private Instant submittedAt(Instant first) {
    Instant now = DatabaseTime.micros(clock.instant());
    Instant oldest = now.minus(OLDEST);
    return first.isAfter(now) ? now : first.isBefore(oldest) ? oldest : first;
  }

  private Call call(JsonNode event, @Nullable String worker) {
    String queue = text(event, "queue", LONGEST_NAME); // of a client
    if (queue == null) {
      queue = text(event, "routing_key", LONGEST_NAME); // of Warren's workers
    }
    if (queue == null && worker != null) {
      queue = queueOf.apply(worker);
    }
    return new Call(
        text(event, "name", LONGEST_NAME),
        queue,
        text(event, "args", LONGEST_TEXT),
        text(event, "kwargs", LONGEST_TEXT),
        id(event, "root_id"),
        id(event, "parent_id"),
        time(event.path("eta").asString("")),
        messageId(event));
  }

  private static @Nullable TaskError error(JsonNode event) {
    if (type(event).equals("task-rejected") && !event.path("requeue").asBoolean(false)) {
      return new TaskError("Rejected", "the worker has rejected the task", null);
    }
    String exception = text(event, "exception", LONGEST_TEXT);
    if (exception == null) {
      return null;
    }
    String trace = trace(event);
    if (exception.contains(WRAPPER) && trace != null) {
      Matcher raised = RAISED.matcher(trace);
      if (raised.find()) {
        return new TaskError(raised.group(1), raised.group(2), trace);
      }
    }
    Matcher parts = EXCEPTION.matcher(exception);
    if (!parts.matches()) {
      return new TaskError("Exception", exception, trace);
    }
    Matcher quoted = QUOTED.matcher(parts.group(2));
    return new TaskError(
        parts.group(1), quoted.matches() ? quoted.group(2) : parts.group(2), trace);
  }

  /** Python's trace ends with the line that has failed, Java's begins with it. */
  private static @Nullable String trace(JsonNode event) {
    String trace = event.path("traceback").asString("");
    boolean isPython = trace.startsWith("Traceback") && trace.length() > LONGEST_TRACE;
    return isPython
        ? trace.substring(trace.length() - LONGEST_TRACE)
        : text(event, "traceback", LONGEST_TRACE);
  }

  private static @Nullable UUID id(JsonNode event, String member) {
    String text = event.path(member).asString("");
    return text.isEmpty() || text.length() > LONGEST_NAME ? null : ObservedTask.idOf(text);
  }

  private static @Nullable String messageId(JsonNode event) {
    String text = event.path("uuid").asString("");
    return ObservedTask.idOf(text).toString().equals(text) ? null : text;
  }

  /** A timestamp; null if there is none, or if the database cannot hold it. */
  private static @Nullable Instant time(String text) {
    try {
      return text.isEmpty()
          ? null
          : TaskStateMachine.timestamp(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException e) {
      return null;
    }
  }

  /** A text, which is cut if it is too long; null if there is none. */
  private static @Nullable String text(JsonNode event, String member, int longest) {
    JsonNode value = event.path(member);
    String text = value.isString() ? value.asString() : "";
    return text.isEmpty() ? null : ShortText.of(text, longest);
  }
}
