package dev.warren.client.stored;

import dev.warren.Progress;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.client.result.PendingResult;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A task as an engine has reported it.
 *
 * @param json has the names of the REST API's view of a task
 * @param decoder undoes the payload codecs
 */
public record ReportedStatus<R>(
    TaskId<R> id, JsonNode json, JsonMapper mapper, UnaryOperator<JsonNode> decoder)
    implements TaskStatus<R> {

  /** Creates the status of a task whose result, if it has one, a client's codecs decode. */
  public ReportedStatus(TaskId<R> id, JsonNode json, WireFormat wire) {
    this(id, json, wire.mapper(), wire.payloads()::decode);
  }

  @Override
  public String task() {
    return json.path("task").asString("");
  }

  @Override
  public String queue() {
    return json.path("queue").asString("");
  }

  @Override
  public State state() {
    return State.valueOf(json.path("state").asString(""));
  }

  @Override
  public boolean isHeld() {
    return json.path("held").asBoolean(false);
  }

  @Override
  public int attempts() {
    return json.path("attempts").asInt(0);
  }

  @Override
  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    json.path("labels").forEachEntry((name, value) -> labels.put(name, value.asString("")));
    return labels;
  }

  @Override
  public Progress progress() {
    return new Progress(
        json.at("/progress/current").asLong(0), json.at("/progress/total").asLong(0));
  }

  @Override
  public Instant submittedAt() {
    return Instant.parse(json.path("submittedAt").asString(""));
  }

  @Override
  public @Nullable Instant dueAt() {
    return timestamp("dueAt");
  }

  @Override
  public @Nullable Instant startedAt() {
    return timestamp("startedAt");
  }

  @Override
  public @Nullable Instant finishedAt() {
    return timestamp("finishedAt");
  }

  private @Nullable Instant timestamp(String name) {
    return json.path(name).isString() ? Instant.parse(json.path(name).asString()) : null;
  }

  @Override
  public @Nullable R result() {
    if (state() != State.SUCCEEDED) {
      return null;
    }
    if (!json.has("result")) {
      throw new ResultLostException(
          "the store has removed the result of task %s (warren.producer.max-finished-bytes)"
              .formatted(id));
    }
    try {
      return mapper.treeToValue(decoder.apply(json.get("result")), id.resultType());
    } catch (EncodingException e) {
      throw new EncodingException(
          "the result of task %s (%s) cannot be read: %s".formatted(id, task(), e.getMessage()), e);
    } catch (RuntimeException e) { // the result type's own code may throw anything
      throw new EncodingException(
          "the result of task %s (%s) is not a %s: %s"
              .formatted(id, task(), id.resultType().toCanonical(), e.getMessage()),
          e);
    }
  }

  @Override
  public @Nullable WarrenException failure() {
    JsonNode error = json.path("error");
    return error.isObject()
        ? PendingResult.failure(
            id.toString(),
            state() == State.REVOKED || state() == State.EXPIRED,
            new TaskError(
                error.path("type").asString(""),
                error.path("message").asString(""),
                error.path("trace").asString(null)))
        : null;
  }

  @Override
  public String toString() {
    return "task %s (%s) is %s".formatted(id, task(), state());
  }
}
