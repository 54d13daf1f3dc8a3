package dev.warren.wire;

import dev.warren.wire.celery.CanvasFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.ProtocolOne;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.TypeHints;
import dev.warren.wire.codec.UnwrappedBody;
import dev.warren.wire.codec.WireMessage;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes and reads tasks in Celery's message protocol v2: headers, and a body {@code [args, kwargs,
 * embed]}.
 *
 * @param zone the time zone of timestamps without an offset
 */
public record TaskFormat(Json json, ZoneId zone) {

  WireMessage write(TaskMessage task) {
    return message(task, body(task));
  }

  WireMessage write(TaskMessage task, String args, String kwargs) {
    byte[] body =
        json.write(
            what(task),
            out -> {
              out.writeStartArray();
              out.writeRawValue(args);
              out.writeRawValue(kwargs);
              writeEmbed(task, TypeHints.NONE, out);
              out.writeEndArray();
            });
    return message(task, withHintsBeside(body, what(task)));
  }

  private static WireMessage message(TaskMessage task, byte[] body) {
    return new WireMessage(
        Json.CONTENT_TYPE,
        "utf-8",
        task.correlationId(),
        task.replyTo(),
        TaskHeaders.of(task),
        body,
        task.priority());
  }

  private static String what(TaskMessage task) {
    return "the arguments of task " + task.task();
  }

  private byte[] body(TaskMessage task) {
    String what = what(task);
    UnwrappedBody bare =
        task.canvas().isFollowed() ? null : UnwrappedBody.of(task.args(), task.kwargs());
    if (bare != null) {
      TaskMessage plain = task.calling(task.task(), bare.args(), bare.kwargs());
      byte[] body = json.write(what, out -> writeBody(plain, bare.hints(), out));
      if (!HintedJson.mayBeIn(body)) { // else a tree among the arguments has wrappers
        return body;
      }
    }
    return withHintsBeside(json.write(what, out -> writeBody(task, TypeHints.NONE, out)), what);
  }

  /**
   * A Python worker must get plain arguments. It ignores a member of the embed that it does not
   * know.
   */
  private byte[] withHintsBeside(byte[] body, String what) {
    if (!HintedJson.mayBeIn(body)) {
      return body;
    }
    JsonNode tree = json.mapper().readTree(body);
    TypeHints hints = HintedJson.hints(tree);
    JsonNode plain = HintedJson.plain(tree);
    if (!hints.isEmpty()) {
      ((ObjectNode) plain.get(2)).set(HintedJson.BESIDE, hints.json());
    }
    return json.write(what, out -> out.writePOJO(plain));
  }

  /** Returns a body with the hints back in the places of their values. */
  private static TaskBody withHints(TaskBody body, WireMessage message) {
    JsonNode beside = body.embed().path(HintedJson.BESIDE);
    // A Python worker has passed its result on, within a chain of a Java program.
    boolean isForeign =
        "py".equals(message.headers().get("lang"))
            && (message.headers().containsKey(CustomHeaders.FROM_JAVA)
                || (message.replyTo() != null && message.replyTo().startsWith("warren.")));
    if (beside.isMissingNode() && !isForeign) {
      return body;
    }
    ArrayNode parts = JsonNodeFactory.instance.arrayNode();
    parts
        .addArray()
        .addAll(isForeign ? body.args().stream().map(HintedJson::foreign).toList() : body.args());
    parts.addObject().setAll(body.kwargs());
    JsonNode all = HintedJson.attach(parts.add(body.embed()), TypeHints.of(beside));
    return all.path(0).isArray() && !HintedJson.isWrapper(all.path(1))
        ? new TaskBody(new ArrayList<>(all.get(0).values()), Json.members(all.get(1)), all.get(2))
        : body;
  }

  private static void writeBody(TaskMessage task, TypeHints beside, JsonGenerator json) {
    json.writeStartArray();
    json.writeStartArray();
    task.args().forEach(json::writePOJO);
    json.writeEndArray();
    json.writeStartObject();
    task.kwargs().forEach(json::writePOJOProperty);
    json.writeEndObject();
    writeEmbed(task, beside, json);
    json.writeEndArray();
  }

  private static void writeEmbed(TaskMessage task, TypeHints beside, JsonGenerator json) {
    json.writeStartObject();
    CanvasFormat.writeMembers(task.canvas(), json);
    if (!beside.isEmpty()) {
      json.writePOJOProperty(HintedJson.BESIDE, beside.json());
    }
    json.writeEndObject();
  }

  Decoded<TaskMessage> read(WireMessage message) {
    if (message.headers().containsKey(WireFormat.UNREADABLE)) {
      return Decoded.failed(
          Reason.UNREADABLE_PROPERTIES, "the message's properties cannot be read");
    }
    TaskBody plain = TaskBody.of(json, message);
    try {
      return plain == null ? readAny(message) : read(message, Decoded.of(plain));
    } catch (MalformedException e) {
      return e.decoded();
    }
  }

  /** Reports a missing name or id before any fault of the body. */
  private Decoded<TaskMessage> read(WireMessage message, Decoded<TaskBody> decoded) {
    String name = TaskHeaders.name(message.headers());
    String id = TaskHeaders.id(message.headers());
    TaskBody body = decoded.value();
    return body == null
        ? decoded.cast()
        : Decoded.of(ChordUnlock.resolve(task(message, name, id, withHints(body, message))));
  }

  private Decoded<TaskMessage> readAny(WireMessage message) {
    Decoded<JsonNode> decoded = json.readTyped(message);
    if (decoded.reason() == Reason.TOO_LARGE
        || decoded.reason() == Reason.UNSUPPORTED_CONTENT_TYPE) {
      return decoded.cast();
    }
    JsonNode tree = decoded.value();
    if (tree != null && ProtocolOne.is(tree)) {
      ProtocolOne one = ProtocolOne.read(message.headers(), tree);
      return read(message.withHeaders(one.headers()), body(one.args(), one.kwargs(), one.embed()));
    }
    return read(message, tree == null ? decoded.cast() : body(tree));
  }

  private static Decoded<TaskBody> body(JsonNode tree) {
    return tree.isArray() && tree.size() == 3
        ? body(tree.get(0), tree.get(1), tree.get(2))
        : Decoded.failed(Reason.BAD_SHAPE, "the body is not [args, kwargs, embed]");
  }

  private static Decoded<TaskBody> body(JsonNode args, JsonNode kwargs, JsonNode embed) {
    if (!args.isArray() || !(kwargs.isObject() || kwargs.isNull())) {
      return Decoded.failed(Reason.BAD_SHAPE, "args is not a list, or kwargs not an object");
    }
    return Decoded.of(new TaskBody(new ArrayList<>(args.values()), Json.members(kwargs), embed));
  }

  private TaskMessage task(WireMessage message, String name, String id, TaskBody body) {
    Map<String, @Nullable Object> headers = message.headers();
    return new TaskMessage(
        id,
        name,
        body.args(),
        body.kwargs(),
        message.replyTo(),
        message.correlationId() == null ? id : message.correlationId(),
        WireMessage.count(headers, TaskHeaders.RETRIES),
        TaskHeaders.timestamp(headers, TaskHeaders.EXPIRES, zone),
        Boolean.TRUE.equals(headers.get(TaskHeaders.IGNORE_RESULT)),
        Boolean.TRUE.equals(headers.get(TaskHeaders.TRACK_STARTED)),
        TaskHeaders.timestamp(headers, WireFormat.UNKNOWN_SINCE, zone),
        Boolean.TRUE.equals(headers.get(TaskHeaders.PARTIAL)),
        WireMessage.count(headers, WireFormat.LOST_ATTEMPTS),
        TaskHeaders.timeLimit(headers, 1),
        TaskHeaders.timeLimit(headers, 0),
        TaskHeaders.timestamp(headers, TaskHeaders.ETA, zone),
        message.priority(),
        Boolean.TRUE.equals(headers.get(TaskHeaders.BUNDLED_REPLIES)),
        CanvasFormat.read(headers, body.embed(), zone),
        Map.of(),
        CustomHeaders.of(headers));
  }
}
