package dev.warren.client.stored;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.warren.Progress;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.ResultLostException;
import dev.warren.client.result.PendingResult;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.SubtypeNames;
import dev.warren.wire.codec.ValueReader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/**
 * A task as an engine has reported it.
 *
 * @param json has the names of the REST API's view of a task
 * @param decoder undoes the payload codecs
 * @param whole asks for the status with the result; null if this one has it
 */
public record ReportedStatus<R>(
    TaskId<R> id,
    JsonNode json,
    JsonMapper mapper,
    UnaryOperator<JsonNode> decoder,
    @Nullable Supplier<TaskStatus<R>> whole)
    implements TaskStatus<R> {

  /** Creates a status that has its result. */
  public ReportedStatus(
      TaskId<R> id, JsonNode json, JsonMapper mapper, UnaryOperator<JsonNode> decoder) {
    this(id, json, mapper, decoder, null);
  }

  /** Creates the status of a task whose result, if it has one, a client's codecs decode. */
  public ReportedStatus(TaskId<R> id, JsonNode json, WireFormat wire) {
    this(id, json, wire.mapper(), wire.payloads()::decode);
  }

  /** Returns this status as one that lacks its result. */
  ReportedStatus<R> completedBy(Supplier<TaskStatus<R>> other) {
    return new ReportedStatus<>(id, json, mapper, decoder, other);
  }

  /** Returns what any JSON mapper writes: only texts, numbers, lists and maps. */
  @JsonValue
  public Map<String, @Nullable Object> view() {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("id", id.toString());
    view.put("task", task());
    view.put("queue", queue());
    view.put("state", state().name());
    view.put("held", isHeld());
    view.put("waitsFor", plain(JsonMapper.shared().valueToTree(waitsFor())));
    view.put("attempts", attempts());
    view.put("labels", labels());
    view.put(
        "progress",
        json.has("progress") ? plain(JsonMapper.shared().valueToTree(progress())) : null);
    for (String name :
        List.of("submittedAt", "dueAt", "startedAt", "finishedAt", "parent", "retriedAs")) {
      view.put(name, json.path(name).stringValue(null));
    }
    if (json.has("result")) {
      view.put("result", plain(shown(json.get("result"))));
    }
    view.put("failure", json.has("error") ? shownError(json.get("error")) : null);
    return view;
  }

  /** A worker that lacks a task lists the names of all its own, which is for operators. */
  private static Map<String, String> shownError(JsonNode error) {
    String type = error.path("type").asString("");
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("type", type);
    shown.put(
        "message",
        type.equals(TaskError.NOT_REGISTERED)
            ? "no worker knows this task, or can read all of its arguments"
            : error.path("message").asString(""));
    return shown;
  }

  /** An encoded value that has a secret is hidden as a whole. */
  private JsonNode shown(JsonNode result) {
    JsonNode hidden = Secrets.hide(result);
    if (hidden.equals(SubtypeNames.in(result))) {
      return SubtypeNames.in(decoder.apply(result));
    }
    return Envelope.isIn(result) ? StringNode.valueOf(Secrets.HIDDEN) : hidden;
  }

  private static @Nullable Object plain(JsonNode value) {
    return JsonMapper.shared().treeToValue(value, Object.class);
  }

  @Override
  public @Nullable Wait waitsFor() {
    JsonNode wait = json.path("waitsFor");
    if (state() == State.STARTED || state().isFinished()) {
      return null;
    }
    return new Wait(
        switch (wait.path("reason").asString("")) {
          case "repair" -> Wait.Reason.REPAIR;
          case "signal" -> Wait.Reason.SIGNAL;
          case "children" -> Wait.Reason.CHILDREN;
          case "pause" -> Wait.Reason.PAUSE;
          case "turn" -> Wait.Reason.TURN;
          default -> dueAt() == null ? Wait.Reason.SLOT : Wait.Reason.TIME;
        },
        wait.path("step").stringValue(null),
        wait.path("signals").valueStream().map(JsonNode::asString).toList());
  }

  @Override
  public @Nullable TaskId<Object> parent() {
    return json.has("parent") ? TaskId.of(json.get("parent").asString()) : null;
  }

  @Override
  public @Nullable TaskId<R> retriedAs() {
    return json.has("retriedAs")
        ? id.withUuid(UUID.fromString(json.get("retriedAs").asString()))
        : null;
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
    return Management.time(json.path("dueAt"));
  }

  @Override
  public @Nullable Instant startedAt() {
    return Management.time(json.path("startedAt"));
  }

  @Override
  public @Nullable Instant finishedAt() {
    return Management.time(json.path("finishedAt"));
  }

  @Override
  @SuppressWarnings("unchecked") // it is read as the type of the id
  public @Nullable R result() {
    if (state() != State.SUCCEEDED) {
      return null;
    }
    if (whole != null) {
      return whole.get().result();
    }
    if (!json.has("result")) {
      throw new ResultLostException(
          "the store has removed the result of task %s (warren.producer.max-finished-bytes)"
              .formatted(id));
    }
    try {
      return (R) ValueReader.readInFull(mapper, decoder.apply(json.get("result")), id.resultType());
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
