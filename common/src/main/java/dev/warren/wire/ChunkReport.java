package dev.warren.wire;

import dev.warren.wire.codec.PackedValues;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a Warren worker tells a pool about a chunk: the items that have ended, and those that the
 * pool has to send again. Items count from 0 in the chunk. A chunk may report several times.
 *
 * @param from the item of the first value
 * @param values the results of consecutive items
 * @param kept how many items the worker has begun. It gives all others back
 * @param rest how the items go on that are given back
 * @param next how the item behind the values has ended; null if it runs, or has not begun
 */
public record ChunkReport(
    int from, List<JsonNode> values, int kept, Rest rest, @Nullable ItemEnd next) {

  /** How the items go on that a worker gives back. */
  public enum Rest {
    /** In chunks of any size. */
    TOGETHER,
    /** As chunks of one, because this chunk has ended abnormally. */
    APART,
    /** As chunks of one, like all later items: their task has rules that count single calls. */
    ALWAYS_APART
  }

  /** What follows the attempt of an item that has no result. */
  public enum Fate {
    /** Nothing: it has failed for good. */
    FAILED,
    /** A retry. */
    RETRY,
    /** A retry that uses up none. */
    SNOOZE,
    /** Another attempt, because this one has lost its process. */
    LOST
  }

  /**
   * The end of an attempt without a result.
   *
   * @param pause the time until the next attempt
   */
  public record ItemEnd(Fate fate, TaskError error, Duration pause) {}

  /** Returns what a reply has as its result. */
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("from", from);
    json.put("values", values instanceof PackedValues packed ? packed.unparsed() : values);
    json.put("kept", kept);
    json.put("rest", rest.name());
    if (next != null) {
      json.put("fate", next.fate.name());
      json.put("type", next.error.type());
      json.put("message", next.error.message());
      json.put("trace", Objects.requireNonNullElse(next.error.trace(), ""));
      json.put("pause", next.pause.toString());
    }
    return json;
  }

  /**
   * Reads the result of a reply. A Celery worker sends the list of all values.
   *
   * @return null if the result is neither that nor a report
   */
  public static @Nullable ChunkReport of(@Nullable Object result) {
    if (!(result instanceof JsonNode json)) {
      return result instanceof ChunkReport report ? report : null;
    }
    if (json.isArray()) {
      return new ChunkReport(0, List.copyOf(json.values()), json.size(), Rest.TOGETHER, null);
    }
    if (!json.has("kept")) {
      return null;
    }
    return new ChunkReport(
        json.path("from").asInt(),
        List.copyOf(json.path("values").values()),
        json.path("kept").asInt(),
        Rest.valueOf(json.path("rest").asString()),
        json.has("fate") ? itemEnd(json) : null);
  }

  private static ItemEnd itemEnd(JsonNode json) {
    return new ItemEnd(
        Fate.valueOf(json.path("fate").asString()),
        new TaskError(
            json.path("type").asString(),
            json.path("message").asString(),
            json.path("trace").asString()),
        Duration.parse(json.path("pause").asString()));
  }
}
