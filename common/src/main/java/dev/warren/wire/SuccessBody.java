package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Reads a successful reply, the most common kind, in one pass without a tree of the whole body.
 * This class reports no errors: it leaves every unexpected body to {@link ReplyFormat}.
 */
final class SuccessBody {

  private final Json json;
  private final JsonParser parser;

  private @Nullable String taskId;
  private @Nullable String status;
  private @Nullable JsonNode result;
  private @Nullable String worker;
  private int attempt;
  private @Nullable String startedAt;
  private @Nullable String doneAt;
  private @Nullable Long ticket;
  private @Nullable Long life;
  private @Nullable String lineage;
  private boolean isFromJava;
  private boolean odd;

  private SuccessBody(Json json, JsonParser parser) {
    this.json = json;
    this.parser = parser;
  }

  /** Returns the reply in a message; null if {@link ReplyFormat} has to read it. */
  static @Nullable ReplyMessage of(Json json, WireMessage message) {
    if (!json.isPlain(message)) {
      return null;
    }
    try (JsonParser parser = json.mapper().createParser(message.body())) {
      return new SuccessBody(json, parser).read();
    } catch (JacksonException | NumberFormatException e) {
      return null;
    }
  }

  private @Nullable ReplyMessage read() {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      return null;
    }
    while (!odd && parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      take(name);
    }
    if (odd
        || parser.nextToken() != null
        || !TaskStatus.SUCCESS.name().equals(status)
        || taskId == null
        || taskId.isEmpty()
        || result == null) {
      return null;
    }
    return new ReplyMessage(
        taskId,
        TaskStatus.SUCCESS,
        isFromJava ? result : HintedJson.foreign(result),
        null,
        worker,
        attempt,
        ReplyExtras.NONE.about(ticket, life, lineage),
        ReplyTime.unparsed(startedAt),
        ReplyTime.unparsed(doneAt));
  }

  private void take(String name) {
    switch (name) {
      case "task_id" -> taskId = text();
      case "status" -> status = text();
      case "result" -> result = json.value(parser);
      case "worker" -> worker = text();
      case "retries" -> attempt = count() + 1;
      case ReplyFormat.STARTED_AT -> {
        isFromJava = true;
        startedAt = timestamp();
      }
      case "date_done" -> doneAt = timestamp();
      case ReplyFormat.TICKET -> ticket = number();
      case CustomHeaders.LIFE -> life = number();
      case ReplyFormat.LINEAGE -> lineage = text();
      case ReplyFormat.DUE, ReplyFormat.LOG, ReplyFormat.DECIDED -> odd = true;
      default -> pass();
    }
  }

  private @Nullable String text() {
    if (parser.currentToken() == JsonToken.VALUE_STRING) {
      return parser.getString();
    }
    odd = true;
    return null;
  }

  private int count() {
    if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT
        && parser.getNumberType() == JsonParser.NumberType.INT) {
      return parser.getIntValue();
    }
    odd = true;
    return 0;
  }

  private long number() {
    odd |= parser.currentToken() != JsonToken.VALUE_NUMBER_INT;
    return odd ? 0 : parser.getLongValue();
  }

  private @Nullable String timestamp() {
    return parser.currentToken() == JsonToken.VALUE_NULL ? null : text();
  }

  /** Skips a property without effect on the reply. An unexpected value makes the body odd. */
  private void pass() {
    switch (parser.currentToken()) {
      case VALUE_NULL, VALUE_STRING, VALUE_TRUE, VALUE_FALSE -> {}
      case START_ARRAY -> odd |= parser.nextToken() != JsonToken.END_ARRAY;
      default -> odd = true;
    }
  }
}
