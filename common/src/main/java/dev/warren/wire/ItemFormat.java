package dev.warren.wire;

import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.TypeHints;
import dev.warren.wire.codec.ValueReader;
import dev.warren.wire.codec.WireMessage;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/**
 * Writes and reads the items of queues as bare JSON, like kombu's queues. A header has the hints,
 * and tells that Java has written the item.
 */
record ItemFormat(Json json) {

  private static final int MAX_HEADER_CHARS = 16_000;

  WireMessage write(@Nullable Object item) {
    byte[] body = json.write("the item", out -> out.writePOJO(item));
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", null, null, Map.of(), body);
  }

  /** Writes an item for a broker, where Python may take it. */
  WireMessage writeForBroker(@Nullable Object item) {
    WireMessage message = write(item);
    byte[] body = message.body();
    if (body[0] != '{' && body[0] != '[') {
      return message;
    }
    TypeHints hints = TypeHints.NONE;
    if (HintedJson.mayBeIn(body)) {
      JsonNode tree = json.mapper().readTree(body);
      hints = HintedJson.hints(tree);
      body = json.mapper().writeValueAsBytes(HintedJson.plain(tree));
    }
    String header = hints.json().toString();
    // Headers must fit one frame. Hints beyond that stay in the body.
    boolean fits = header.length() <= MAX_HEADER_CHARS;
    return new WireMessage(
        Json.CONTENT_TYPE,
        "utf-8",
        null,
        null,
        Map.of(HintedJson.BESIDE, fits ? header : "{}"),
        fits ? body : message.body());
  }

  <T> Decoded<Optional<T>> read(WireMessage message, JavaType type) {
    if (message.headers().containsKey(WireFormat.UNREADABLE)) {
      return Decoded.failed(
          Reason.UNREADABLE_PROPERTIES, "the message's properties cannot be read");
    }
    Decoded<JsonNode> decoded = json.read(message);
    JsonNode tree = decoded.value();
    if (tree == null) {
      return decoded.cast();
    }
    if (!(message.headers().get(HintedJson.BESIDE) instanceof String hints)) {
      return bind(HintedJson.foreign(tree), type);
    }
    try {
      return bind(HintedJson.attach(tree, TypeHints.of(json.mapper().readTree(hints))), type);
    } catch (JacksonException e) {
      return Decoded.failed(Reason.BAD_HEADER, "header '" + HintedJson.BESIDE + "' is not JSON");
    }
  }

  @SuppressWarnings("unchecked") // it is read as the type
  <T> Decoded<Optional<T>> bind(JsonNode tree, JavaType type) {
    try {
      return Decoded.of(
          Optional.ofNullable(
              (T) ValueReader.readInFull(json.mapper(), Secrets.reveal(tree), type)));
    } catch (ValueReader.MisfitException e) {
      return unfit(type, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) { // the type's own code may throw anything
      return unfit(type, e.toString());
    }
  }

  private static <T> Decoded<T> unfit(JavaType type, String why) {
    return Decoded.failed(Reason.BAD_SHAPE, "it is not a " + type.toCanonical() + ": " + why);
  }
}
