package dev.warren.wire;

import dev.warren.wire.celery.CanvasFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.ProtocolOne;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.WireMessage;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/**
 * Writes and reads tasks in Celery's message protocol v2: headers, and a body {@code [args, kwargs,
 * embed]}.
 */
public final class TaskFormat {

  private final Json json;
  private final ZoneId zone;

  /**
   * @param zone the time zone of timestamps without an offset
   */
  TaskFormat(Json json, ZoneId zone) {
    this.json = json;
    this.zone = zone;
  }

  WireMessage write(TaskMessage task) {
    Map<String, @Nullable Object> headers = TaskHeaders.of(task);
    byte[] body = json.write("the arguments of task " + task.task(), out -> writeBody(task, out));
    return new WireMessage(
        Json.CONTENT_TYPE,
        "utf-8",
        task.correlationId(),
        task.replyTo(),
        headers,
        body,
        task.priority());
  }

  private static void writeBody(TaskMessage task, JsonGenerator json) {
    json.writeStartArray();
    json.writeStartArray();
    task.args().forEach(json::writePOJO);
    json.writeEndArray();
    json.writeStartObject();
    task.kwargs().forEach(json::writePOJOProperty);
    json.writeEndObject();
    CanvasFormat.write(task.canvas(), json);
    json.writeEndArray();
  }

  Decoded<TaskMessage> read(WireMessage message) {
    if (message.headers().containsKey(WireFormat.UNREADABLE)) {
      return Decoded.failed(
          Reason.UNREADABLE_PROPERTIES, "the message's properties cannot be read");
    }
    TaskBody plain = TaskBody.of(json, message);
    return plain == null ? readAny(message) : readPlain(message, plain);
  }

  private Decoded<TaskMessage> readPlain(WireMessage message, TaskBody body) {
    Map<String, @Nullable Object> headers = message.headers();
    try {
      return Decoded.of(
          task(message, headers, TaskHeaders.name(headers), TaskHeaders.id(headers), body));
    } catch (MalformedException e) {
      return e.decoded();
    }
  }

  private Decoded<TaskMessage> readAny(WireMessage message) {
    Decoded<JsonNode> body = json.readTyped(message);
    if (body.reason() == Reason.TOO_LARGE || body.reason() == Reason.UNSUPPORTED_CONTENT_TYPE) {
      return body.cast();
    }
    try {
      return body.value() != null && ProtocolOne.is(body.value())
          ? readOne(message, body.value())
          : readTwo(message, body);
    } catch (MalformedException e) {
      return e.decoded();
    }
  }

  private Decoded<TaskMessage> readOne(WireMessage message, JsonNode body) {
    ProtocolOne one = ProtocolOne.read(message.headers(), body);
    Map<String, @Nullable Object> headers = one.headers();
    return read(
        message,
        headers,
        TaskHeaders.name(headers),
        TaskHeaders.id(headers),
        one.args(),
        one.kwargs(),
        one.embed());
  }

  private Decoded<TaskMessage> readTwo(WireMessage message, Decoded<JsonNode> decoded) {
    Map<String, @Nullable Object> headers = message.headers();
    String name = TaskHeaders.name(headers);
    String id = TaskHeaders.id(headers);
    JsonNode body = decoded.value();
    if (body == null) {
      return decoded.cast();
    }
    if (!body.isArray() || body.size() != 3) {
      return Decoded.failed(Reason.BAD_SHAPE, "the body is not [args, kwargs, embed]");
    }
    return read(message, headers, name, id, body.get(0), body.get(1), body.get(2));
  }

  private Decoded<TaskMessage> read(
      WireMessage message,
      Map<String, @Nullable Object> headers,
      String name,
      String id,
      JsonNode args,
      JsonNode kwargs,
      JsonNode embed) {
    if (!args.isArray() || !(kwargs.isObject() || kwargs.isNull())) {
      return Decoded.failed(Reason.BAD_SHAPE, "args is not a list, or kwargs not an object");
    }
    Map<String, JsonNode> named = new LinkedHashMap<>();
    kwargs.properties().forEach(p -> named.put(p.getKey(), p.getValue()));
    List<JsonNode> positional = new ArrayList<>(args.size());
    args.forEach(positional::add);
    TaskBody body = new TaskBody(positional, named, embed);
    return Decoded.of(task(message, headers, name, id, body));
  }

  private TaskMessage task(
      WireMessage message,
      Map<String, @Nullable Object> headers,
      String name,
      String id,
      TaskBody body) {
    return ChordUnlock.resolve(plainTask(message, headers, name, id, body));
  }

  private TaskMessage plainTask(
      WireMessage message,
      Map<String, @Nullable Object> headers,
      String name,
      String id,
      TaskBody body) {
    return new TaskMessage(
        id,
        name,
        body.args(),
        body.kwargs(),
        message.replyTo(),
        message.correlationId() == null ? id : message.correlationId(),
        TaskHeaders.count(headers, TaskHeaders.RETRIES),
        TaskHeaders.timestamp(headers, TaskHeaders.EXPIRES, zone),
        Boolean.TRUE.equals(headers.get(TaskHeaders.IGNORE_RESULT)),
        Boolean.TRUE.equals(headers.get(TaskHeaders.TRACK_STARTED)),
        TaskHeaders.timestamp(headers, WireFormat.UNKNOWN_SINCE, zone),
        Boolean.TRUE.equals(headers.get(TaskHeaders.PARTIAL)),
        TaskHeaders.count(headers, WireFormat.LOST_ATTEMPTS),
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
