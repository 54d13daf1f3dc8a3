package dev.warren.wire;

import dev.warren.wire.celery.Canvas;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes and reads the headers of a task in Celery's message protocol v2. Pure functions. */
final class TaskHeaders {

  static final String RETRIES = "retries";
  static final String EXPIRES = "expires";
  static final String ETA = "eta";
  static final String IGNORE_RESULT = "ignore_result";
  static final String TRACK_STARTED = "warren_track_started";
  static final String PARTIAL = "warren_partial";
  static final String BUNDLED_REPLIES = "warren_bundled_replies";

  private static final String TIME_LIMIT = "timelimit";

  /** A century. A longer limit has no practical effect. */
  private static final double LONGEST_SECONDS = 100 * 365.25 * 24 * 3600;

  private TaskHeaders() {}

  // --- writing -----------------------------------------------------------------------------------

  /** Returns the task's custom headers, followed by the headers of the protocol. */
  static Map<String, @Nullable Object> of(TaskMessage task) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(task.headers());
    putIdentity(headers, task);
    putTiming(headers, task);
    putFlag(headers, IGNORE_RESULT, task.ignoreResult());
    putFlag(headers, TRACK_STARTED, task.trackStarted());
    putFlag(headers, PARTIAL, task.wantsPartial());
    putFlag(headers, BUNDLED_REPLIES, task.bundledReplies());
    putUnlessNull(headers, WireFormat.UNKNOWN_SINCE, Objects.toString(task.unknownSince(), null));
    return headers;
  }

  private static void putFlag(Map<String, @Nullable Object> headers, String name, boolean isSet) {
    putUnlessNull(headers, name, isSet ? true : null);
  }

  private static void putIdentity(Map<String, @Nullable Object> headers, TaskMessage task) {
    headers.put("lang", "java");
    headers.put("task", task.task());
    headers.put("id", task.id());
    Canvas canvas = task.canvas();
    headers.put("root_id", canvas.rootId() == null ? task.id() : canvas.rootId());
    putUnlessNull(headers, "parent_id", canvas.parentId());
    putUnlessNull(headers, "group", canvas.group());
    putUnlessNull(headers, "group_index", canvas.groupIndex());
  }

  private static void putTiming(Map<String, @Nullable Object> headers, TaskMessage task) {
    putUnlessNull(headers, ETA, task.eta() == null ? null : Timestamps.forCelery(task.eta()));
    putUnlessNull(
        headers, EXPIRES, task.expires() == null ? null : Timestamps.forCelery(task.expires()));
    if (task.retries() != 0) {
      headers.put(RETRIES, task.retries());
    }
    if (task.timeLimit() != null || task.softTimeLimit() != null) {
      headers.put(
          TIME_LIMIT, Arrays.asList(seconds(task.timeLimit()), seconds(task.softTimeLimit())));
    }
  }

  /**
   * Omits headers with a default value, because each header costs the broker, the sender and the
   * receiver time.
   */
  private static void putUnlessNull(
      Map<String, @Nullable Object> headers, String name, @Nullable Object value) {
    if (value != null) {
      headers.put(name, value);
    }
  }

  /** Returns whole seconds as an integer, like Celery's clients. */
  private static @Nullable Number seconds(@Nullable Duration limit) {
    if (limit == null) {
      return null;
    }
    if (limit.getNano() == 0) {
      return limit.toSeconds();
    }
    return limit.toSeconds() + limit.getNano() / 1e9;
  }

  // --- reading: an invalid header causes a MalformedException ------------------------------------

  static String name(Map<String, @Nullable Object> headers) {
    if (headers.get("task") instanceof String name && Json.isName(name)) {
      return name;
    }
    throw new MalformedException(
        Reason.NO_TASK_NAME, "there is no header 'task' with a name of 1 to 255 bytes");
  }

  static String id(Map<String, @Nullable Object> headers) {
    if (headers.get("id") instanceof String id && Json.isName(id)) {
      return id;
    }
    throw new MalformedException(Reason.NO_ID, "there is no header 'id' of 1 to 255 bytes");
  }

  /**
   * Reads a limit from Celery's {@code [hard, soft]}, in seconds. Zero means none, as in Celery.
   *
   * @param index 0 for the hard limit, 1 for the soft limit
   */
  static @Nullable Duration timeLimit(Map<String, @Nullable Object> headers, int index) {
    Object limits = headers.get(TIME_LIMIT);
    if (limits == null) {
      return null;
    }
    if (!(limits instanceof List<?> list) || list.size() != 2) {
      throw noTimeLimit();
    }
    Object limit = list.get(index);
    if (limit == null) {
      return null;
    }
    double seconds = limit instanceof Number number ? number.doubleValue() : -1;
    if (!(seconds >= 0)) { // also true for NaN
      throw noTimeLimit();
    }
    Duration duration = Duration.ofNanos(Math.round(Math.min(seconds, LONGEST_SECONDS) * 1e9));
    return duration.isZero() ? null : duration;
  }

  private static MalformedException noTimeLimit() {
    return new MalformedException(
        Reason.BAD_HEADER,
        "header 'timelimit' is not [hard, soft], each a number of seconds or null");
  }

  /** Reads a header of two parts, the groups of a form. Returns null if it has another form. */
  static <T> @Nullable T pair(
      @Nullable Object header, Pattern form, BiFunction<String, String, T> of) {
    Matcher parts = header instanceof String text ? form.matcher(text) : null;
    return parts != null && parts.matches() ? of.apply(parts.group(1), parts.group(2)) : null;
  }

  /**
   * Returns the timestamp in a header; null if the header is absent.
   *
   * @param zone the time zone of a timestamp without an offset
   */
  static @Nullable Instant timestamp(
      Map<String, @Nullable Object> headers, String header, ZoneId zone) {
    Object value = headers.get(header);
    if (value == null) {
      return null;
    }
    try {
      return Timestamps.parse(String.valueOf(value), zone);
    } catch (DateTimeParseException e) {
      throw new MalformedException(
          Reason.BAD_HEADER,
          "header '" + header + "' is not a timestamp, such as 2026-01-31T12:00:00+00:00");
    }
  }
}
