package dev.warren.wire.codec;

import dev.warren.PayloadCodec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value after its codecs. It is JSON itself and stands in the value's place, so whatever only
 * moves, stores or collects values needs no codec:
 *
 * <pre>{@code
 * {"__warren_codecs__": [{"name": "aes-gcm", "headers": {"key": "k1"}}], "data": "Base64"}
 * }</pre>
 *
 * If the value has a secret, {@code data} is a mark of {@link Secrets}: a codec need not encrypt.
 *
 * @param layers in the order of encoding
 * @param data the member {@code data}
 */
public record Envelope(List<Layer> layers, JsonNode data) {

  /** The member that makes an object an envelope. */
  public static final String MARK = "__warren_codecs__";

  private static final String DATA = "data";

  /** What one codec has done. */
  public record Layer(String name, Map<String, String> headers) {}

  /** Returns the envelope of a body. */
  public static Envelope of(List<Layer> layers, byte[] body, boolean isSecret) {
    return new Envelope(
        layers,
        isSecret
            ? Secrets.mark(body)
            : JsonLimits.NODES.stringNode(Base64.getEncoder().encodeToString(body)));
  }

  /** Returns the envelope that a value is; null if it is none. */
  public static @Nullable Envelope read(JsonNode value) {
    if (!value.isObject() || value.size() != 2 || !value.path(MARK).isArray() || !value.has(DATA)) {
      return null;
    }
    List<Layer> layers = new ArrayList<>();
    for (JsonNode layer : value.get(MARK)) {
      Map<String, String> headers = new LinkedHashMap<>();
      layer.path("headers").forEachEntry((name, text) -> headers.put(name, text.asString("")));
      layers.add(new Layer(layer.path("name").asString(""), headers));
    }
    return new Envelope(layers, value.get(DATA));
  }

  /** Returns whether a value is an envelope, or has one. */
  public static boolean isIn(JsonNode value) {
    return read(value) != null || value.valueStream().anyMatch(Envelope::isIn);
  }

  /** Passes each envelope in a value to a consumer. */
  public static void forEachIn(JsonNode value, Consumer<Envelope> each) {
    Envelope envelope = read(value);
    if (envelope != null) {
      each.accept(envelope);
    } else if (value.isContainer()) {
      value.forEach(part -> forEachIn(part, each));
    }
  }

  /**
   * Returns the bytes that the last codec has returned.
   *
   * @throws IllegalArgumentException if they are not Base64
   */
  public byte[] body() {
    return Base64.getDecoder()
        .decode((Secrets.isMark(data) ? data.get(Secrets.MARK) : data).asString("?"));
  }

  public JsonNode json() {
    ObjectNode json = JsonLimits.NODES.objectNode();
    ArrayNode all = json.putArray(MARK);
    for (Layer layer : layers) {
      ObjectNode headers = all.addObject().put("name", layer.name).putObject("headers");
      layer.headers.forEach(headers::put);
    }
    return json.set(DATA, data);
  }

  /**
   * Returns whether two values are equal, as far as that can be told without codecs. Equal values
   * may have different envelopes, and only one of them may have its secrets marked.
   */
  public static boolean mayBeEqual(JsonNode first, JsonNode second) {
    return first.equals(second) || mayMatch(Secrets.reveal(first), Secrets.reveal(second));
  }

  private static boolean mayMatch(JsonNode first, JsonNode second) {
    Envelope one = read(first);
    Envelope other = read(second);
    if (one != null || other != null) {
      return one == null || other == null || !areDifferent(one.fingerprint(), other.fingerprint());
    }
    if (first.isArray() && second.isArray() && first.size() == second.size()) {
      for (int i = 0; i < first.size(); i++) {
        if (!mayMatch(first.get(i), second.get(i))) {
          return false;
        }
      }
      return true;
    }
    if (first.isObject() && second.isObject() && first.size() == second.size()) {
      return first
          .propertyStream()
          .allMatch(m -> second.has(m.getKey()) && mayMatch(m.getValue(), second.get(m.getKey())));
    }
    return first.equals(second);
  }

  /** Only the first codec has seen the value itself. */
  private String fingerprint() {
    return layers.isEmpty() ? "" : layers.get(0).headers.getOrDefault(PayloadCodec.FINGERPRINT, "");
  }

  private static boolean areDifferent(String one, String other) {
    int method = one.indexOf(':') + 1;
    return method > 0 && other.startsWith(one.substring(0, method)) && !one.equals(other);
  }
}
