package dev.warren.engine.result;

import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.LogLine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Turns the replies of workers into what the store can hold. Thread-safe. */
public record UpdateReader(JsonMapper json) {

  private static final Logger log = LoggerFactory.getLogger(UpdateReader.class);

  /** Characters that a text column cannot hold: half of a surrogate pair, and NUL. */
  private static final Pattern UNFIT = Pattern.compile("[\\x{D800}-\\x{DFFF}\\x00]");

  private static final Pattern LONE_SURROGATE = Pattern.compile("[\\x{D800}-\\x{DFFF}]");

  /** Returns null if the reply is about no task that the store can have. */
  public @Nullable TaskUpdate read(ReplyMessage reply) {
    UUID id = id(reply.taskId());
    if (id == null) {
      log.debug("Ignored a reply whose task id is not a UUID");
      return null;
    }
    return new TaskUpdate(
        StoreIds.inStore(id),
        StoreIds.generation(id),
        reply.status(),
        result(reply),
        error(reply.error()),
        fit(reply.worker()),
        reply.attempt(),
        reply.startedAt(),
        reply.doneAt(),
        new TaskUpdate.Extras(
            reply.dueAt(),
            log(reply),
            reply.extras().isDecided(),
            reply.extras().ticket(),
            reply.extras().life(),
            reply.extras().lineage()));
  }

  /**
   * The result as JSON: "null" for a task that returned nothing, and null if the reply has no
   * result.
   */
  private @Nullable String result(ReplyMessage reply) {
    return reply.result() == null && reply.status() != TaskStatus.SUCCESS
        ? null
        : escaped(json.writeValueAsString(reply.result()));
  }

  private @Nullable String log(ReplyMessage reply) {
    List<LogLine> lines = reply.extras().log();
    return lines.isEmpty() ? null : escaped(json.writeValueAsString(lines));
  }

  /**
   * Escapes halves of surrogate pairs, which Python sends and UTF-8 cannot express. In JSON they
   * only occur inside strings.
   */
  private static String escaped(String json) {
    return LONE_SURROGATE
        .matcher(json)
        .replaceAll(half -> "\\\\u%04x".formatted((int) half.group().charAt(0)));
  }

  private static @Nullable TaskError error(@Nullable TaskError error) {
    return error == null
        ? null
        : new TaskError(
            String.valueOf(fit(error.type())),
            String.valueOf(fit(error.message())),
            fit(error.trace()),
            error.python());
  }

  private static @Nullable String fit(@Nullable String text) {
    return text == null ? null : UNFIT.matcher(text).replaceAll("\uFFFD");
  }

  static @Nullable UUID id(String text) {
    try {
      return UUID.fromString(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
