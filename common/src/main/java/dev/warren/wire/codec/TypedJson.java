package dev.warren.wire.codec;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Values that JSON does not have, as kombu 5.3 and later writes them: <code>
 * {"__type__": "datetime", "__value__": "…"}</code>. Times and UUIDs become strings, decimals
 * become numbers, and bytes become binary values. Jackson then binds these to the Java types.
 *
 * <p>A value that is unknown or invalid remains an object.
 *
 * @see <a href="https://github.com/celery/kombu/blob/main/kombu/utils/json.py">json.py</a>
 */
public final class TypedJson {

  private static final String MARK = "\"__type__\"";
  private static final JsonNodeFactory NODES = JsonLimits.NODES;
  private static final int HEX_DIGITS = 32;
  private static final Set<String> FOLLOWERS = Set.of("link", "link_error", "chain", "chord");

  private TypedJson() {}

  /** Returns a copy of a value without typed values. */
  public static JsonNode plainCopy(JsonNode value) {
    return plain(value.deepCopy());
  }

  /** Returns a document without typed values. May modify the given document. */
  static JsonNode plain(byte[] text, JsonNode document) {
    if (!isIn(text)) {
      return document;
    }
    if (document instanceof ArrayNode body && body.size() == 3 && body.get(2).isObject()) {
      body.set(0, plain(body.get(0)));
      body.set(1, plain(body.get(1)));
      followers(body.get(2));
      return body;
    }
    return plain(document);
  }

  /**
   * Reads the options of the tasks that follow. Their arguments stay typed, because a Python worker
   * may get them.
   */
  private static void followers(JsonNode node) {
    if (!(node instanceof ObjectNode signature) || !node.path("task").isString()) {
      node.forEach(TypedJson::followers);
      return;
    }
    if (node.path("task").asString().matches("celery\\.(group|chain|chord)")) {
      followers(node.path("kwargs"));
    }
    for (Map.Entry<String, JsonNode> option : signature.path("options").properties()) {
      if (FOLLOWERS.contains(option.getKey())) {
        followers(option.getValue());
      } else {
        option.setValue(plain(option.getValue()));
      }
    }
  }

  /** Returns whether a reader would take a part of a value for a typed value. */
  static boolean changes(JsonNode value) {
    return !plainCopy(value).equals(value);
  }

  /** Returns whether a document may contain typed values. */
  static boolean isIn(byte[] text) {
    // The JVM searches a string with vector instructions, which outweighs the copy.
    return new String(text, StandardCharsets.ISO_8859_1).contains(MARK);
  }

  private static JsonNode plain(JsonNode node) {
    if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, plain(array.get(i)));
      }
    } else if (node instanceof ObjectNode object) {
      if (object.size() == 2 && object.has("__type__") && object.has("__value__")) {
        return value(object, object.get("__type__").asString(""), object.get("__value__"));
      }
      for (Map.Entry<String, JsonNode> property : object.properties()) {
        property.setValue(plain(property.getValue()));
      }
    }
    return node;
  }

  private static JsonNode value(ObjectNode typed, String type, JsonNode value) {
    try {
      return switch (type) {
        case "datetime", "date", "time" -> value.isString() ? value : typed;
        case "decimal" -> NODES.numberNode(JsonLimits.number(value.asString()));
        case "uuid" -> NODES.stringNode(uuid(value.path("hex").asString()).toString());
        case "bytes" -> NODES.binaryNode(value.asString().getBytes(StandardCharsets.UTF_8));
        case "base64" -> NODES.binaryNode(Base64.getDecoder().decode(value.asString()));
        default -> typed;
      };
    } catch (StreamConstraintsException e) {
      throw e;
    } catch (RuntimeException e) { // the value does not fit the type
      return typed;
    }
  }

  private static UUID uuid(String hex) {
    if (hex.length() != HEX_DIGITS) {
      throw new IllegalArgumentException("not a UUID's digits");
    }
    return new UUID(
        Long.parseUnsignedLong(hex, 0, 16, 16), Long.parseUnsignedLong(hex, 16, 32, 16));
  }

  /** Reads a text as the body of a message is read. */
  public static JsonNode read(JsonMapper mapper, String text) {
    JsonNode tree = mapper.readTree(text);
    return text.contains(MARK) ? plain(tree) : tree;
  }
}
