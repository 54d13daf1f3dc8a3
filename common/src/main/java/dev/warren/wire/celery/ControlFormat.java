package dev.warren.wire.celery;

import dev.warren.wire.celery.ControlRequest.ReplyTo;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/**
 * Celery's remote control commands and their replies: the pidbox of kombu.
 *
 * <p>The maximum size of these messages is separate from the maximum size of tasks.
 *
 * @see <a href="https://github.com/celery/kombu/blob/main/kombu/pidbox.py">pidbox.py</a>
 */
public final class ControlFormat {

  public static final String TICKET = "ticket";

  /** Enough for about 100,000 ids, or for a Celery worker's report of the tasks that it holds. */
  private static final int LARGEST = 4 * 1024 * 1024;

  /** In seconds since 1970. A later timestamp counts as none. */
  private static final double LATEST = 1e11;

  private static final double MILLIS = 1_000;

  private final Json json = new Json(LARGEST, List.of());

  public WireMessage write(ControlRequest request) {
    byte[] body = json.write("the command " + request.method(), out -> writeBody(request, out));
    Instant expires = request.expires();
    double seconds = expires == null ? 0 : expires.toEpochMilli() / MILLIS;
    return message(Map.of("clock", 0, "expires", seconds), body);
  }

  private static void writeBody(ControlRequest request, JsonGenerator json) {
    json.writeStartObject();
    json.writeStringProperty("method", request.method());
    json.writeName("arguments");
    json.writePOJO(request.arguments());
    json.writeName("destination");
    json.writePOJO(request.destination().isEmpty() ? null : request.destination());
    json.writeNullProperty("pattern");
    json.writeNullProperty("matcher");
    ReplyTo replyTo = request.replyTo();
    if (replyTo != null) {
      json.writeStringProperty(TICKET, replyTo.ticket());
      json.writeObjectPropertyStart("reply_to");
      json.writeStringProperty("exchange", replyTo.exchange());
      json.writeStringProperty("routing_key", replyTo.routingKey());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  public Decoded<ControlRequest> read(WireMessage message) {
    Decoded<JsonNode> read = json.read(message);
    JsonNode body = read.value();
    if (body == null) {
      return read.cast();
    }
    String method = body.path("method").asString("");
    JsonNode arguments = body.path("arguments");
    if (!Json.isName(method) || !(arguments.isObject() || isNone(arguments))) {
      return Decoded.failed(Reason.BAD_SHAPE, "there is no 'method', or no object 'arguments'");
    }
    JsonNode destination = body.path("destination");
    if (!destination.isArray() && !isNone(destination)) {
      return Decoded.failed(Reason.BAD_SHAPE, "'destination' is not a list of names");
    }
    return Decoded.of(
        new ControlRequest(
            method,
            Json.members(arguments),
            names(destination),
            pattern(body),
            replyTo(body),
            expires(message.headers().get("expires")),
            message.headers().get("clock") instanceof Number clock ? clock.longValue() : 0));
  }

  private static @Nullable NamePattern pattern(JsonNode body) {
    String pattern = body.path("pattern").asString("");
    String matcher = body.path("matcher").asString("");
    return pattern.isEmpty()
        ? null
        : new NamePattern(pattern, matcher.isEmpty() ? NamePattern.GLOB : matcher);
  }

  private static @Nullable Instant expires(@Nullable Object header) {
    double seconds = header instanceof Number number ? number.doubleValue() : 0;
    boolean isTimestamp = seconds > 0 && seconds < LATEST;
    return isTimestamp ? Instant.ofEpochMilli((long) (seconds * 1_000)) : null;
  }

  private static boolean isNone(JsonNode node) {
    return node.isMissingNode() || node.isNull();
  }

  private static @Nullable ReplyTo replyTo(JsonNode body) {
    String ticket = body.path(TICKET).asString("");
    JsonNode exchange = body.path("reply_to").path("exchange");
    JsonNode key = body.path("reply_to").path("routing_key");
    return Json.isName(ticket) && exchange.isString() && key.isString()
        ? new ReplyTo(exchange.asString(), key.asString(), ticket)
        : null;
  }

  public WireMessage write(ControlReply reply) {
    byte[] body =
        json.write(
            "the answer to a command",
            out -> {
              out.writeStartObject();
              out.writeName(reply.worker());
              out.writePOJO(reply.value());
              out.writeEndObject();
            });
    return message(Map.of(TICKET, reply.ticket(), "clock", 0), body);
  }

  public Decoded<ControlReply> readReply(WireMessage message) {
    Decoded<JsonNode> read = json.read(message);
    JsonNode body = read.value();
    if (body == null) {
      return read.cast();
    }
    if (!(message.headers().get(TICKET) instanceof String ticket)
        || !body.isObject()
        || body.size() != 1) {
      return Decoded.failed(Reason.BAD_SHAPE, "no header 'ticket', or not {worker: answer}");
    }
    Map.Entry<String, JsonNode> answer = body.properties().iterator().next();
    return Decoded.of(new ControlReply(ticket, answer.getKey(), answer.getValue()));
  }

  private static WireMessage message(Map<String, @Nullable Object> headers, byte[] body) {
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", null, null, headers, body);
  }

  /** Returns the strings in an array, or a single string. Skips all other values. */
  public static List<String> names(@Nullable JsonNode node) {
    if (node != null && node.isArray()) {
      return node.valueStream().filter(JsonNode::isString).map(JsonNode::asString).toList();
    }
    return node != null && node.isString() ? List.of(node.asString()) : List.of();
  }
}
