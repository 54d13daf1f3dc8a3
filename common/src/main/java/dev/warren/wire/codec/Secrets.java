package dev.warren.wire.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.Secret;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The mark of a secret value: <code>{"__warren_secret__": "its JSON in Base64"}</code>. The mark
 * travels in the value's place, so whoever shows a value can hide it without knowing its task. The
 * content is one string, so it can be hidden also in JSON that is cut off.
 *
 * <p>No method changes a tree that it is given.
 */
public final class Secrets {

  /** What views show in place of a secret. */
  public static final String HIDDEN = "[secret]";

  /** The only member of a mark. */
  public static final String MARK = "__warren_secret__";

  /** A whole mark, or its beginning at the end of the text. Replacing one keeps JSON valid. */
  private static final Pattern MARKS =
      Pattern.compile(
          "\\{\\s*+\"" + MARK + "\"\\s*+:\\s*+\"[A-Za-z0-9+/=]*+(?:\"\\s*+}|\"?\\s*+\\z)");

  private Secrets() {}

  /** Returns the mark with some bytes. */
  public static ObjectNode mark(byte[] content) {
    return JsonLimits.NODES.objectNode().put(MARK, Base64.getEncoder().encodeToString(content));
  }

  /** Returns the mark of a value. */
  public static ObjectNode mark(JsonNode value) {
    return mark(Json.forTrees().writeValueAsBytes(value));
  }

  /** Returns whether a value is a mark. */
  public static boolean isMark(JsonNode value) {
    return value.isObject() && value.size() == 1 && value.path(MARK).isString();
  }

  /** Returns whether a class itself has a secret field. */
  public static boolean areDeclaredIn(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .anyMatch(field -> field.isAnnotationPresent(Secret.class));
  }

  /** Returns whether some JSON may have a mark. */
  public static boolean mayBeIn(byte[] json) {
    return contains(json, MARK);
  }

  /** Searches in pieces, so that a large value is not copied as a whole. */
  public static boolean contains(byte[] text, String ascii) {
    int piece = 1 << 16;
    for (long at = 0; at < text.length; at += piece) {
      int length = (int) Math.min(piece + ascii.length(), text.length - at);
      if (new String(text, (int) at, length, ISO_8859_1).contains(ascii)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns JSON, which may be cut off, for a view: with {@link #HIDDEN} in place of each mark, and
   * with {@link SubtypeNames} in place of the notes of {@link HintedJson}.
   */
  public static String hide(String json) {
    String plain = HintedJson.plain(withSubtypeNames(json));
    return plain.contains(MARK) ? MARKS.matcher(plain).replaceAll('"' + HIDDEN + '"') : plain;
  }

  private static String withSubtypeNames(String json) {
    if (!json.contains(HintedJson.MARK) || !json.contains("\"detail\"")) {
      return json;
    }
    try {
      JsonNode tree = Json.forTrees().readTree(json);
      return HintedJson.hints(tree).hasSubtype()
          ? new String(Json.forTrees().writeValueAsBytes(SubtypeNames.in(tree)), UTF_8)
          : json;
    } catch (JacksonException | NumberFormatException cutOff) { // the hints come after the value
      return json;
    }
  }

  /** As above; null stays null. */
  public static @Nullable String hideIfThere(@Nullable String json) {
    return json == null ? null : hide(json);
  }

  /** As above, for a tree. */
  public static JsonNode hide(JsonNode value) {
    if (HintedJson.isWrapper(value)) {
      return hide(SubtypeNames.in(value));
    }
    return isMark(value) ? JsonLimits.NODES.stringNode(HIDDEN) : inside(value, Secrets::hide);
  }

  /** Returns a value with the content in place of each mark. */
  public static JsonNode reveal(JsonNode value) {
    return reveal(value, secret -> {});
  }

  /**
   * As above. An envelope stays, and so does a mark without JSON, which is a user's own object.
   *
   * @param secrets receives the content of each mark
   */
  public static JsonNode reveal(JsonNode value, Consumer<JsonNode> secrets) {
    if (!value.isContainer() || Envelope.read(value) != null) {
      return value;
    }
    if (!isMark(value)) {
      return inside(value, part -> reveal(part, secrets));
    }
    try {
      JsonNode content =
          Json.forTrees().readTree(Base64.getDecoder().decode(value.get(MARK).asString()));
      if (content.isMissingNode()) {
        return value;
      }
      JsonNode plain = reveal(content, secrets);
      secrets.accept(HintedJson.plain(plain));
      return plain;
    } catch (IllegalArgumentException | JacksonException e) {
      return value;
    }
  }

  /**
   * Returns a value that somebody has edited in its hidden form, with the earlier secrets where it
   * still has {@link #HIDDEN}. A new value in the place of a secret is a secret, too. A list of
   * another length gets no secrets back, because its elements may have moved.
   */
  public static JsonNode restore(JsonNode edited, JsonNode earlier) {
    if (HintedJson.isWrapper(earlier)) { // its hints may not fit another value
      return edited.equals(earlier) || edited.equals(hide(earlier))
          ? earlier
          : restore(edited, earlier.get(HintedJson.MARK));
    }
    if (isMark(earlier)) {
      if (HIDDEN.equals(edited.stringValue(null))) {
        return earlier;
      }
      return edited.isNull() || isMark(edited) ? edited : mark(edited);
    }
    boolean isAlike =
        edited.isArray()
            ? earlier.isArray() && edited.size() == earlier.size()
            : earlier.isObject();
    return isAlike
        ? Json.mapParts(
            edited,
            (index, part) -> restore(part, earlier.path(index)),
            (name, part) -> restore(part, earlier.path(name)))
        : edited;
  }

  /**
   * Changes the lists and objects inside a value. Returns a copy, or the value itself if nothing
   * has changed.
   */
  public static JsonNode inside(JsonNode value, UnaryOperator<JsonNode> change) {
    if (value instanceof ArrayNode array) {
      ArrayNode copy = array;
      for (int i = 0; i < array.size(); i++) {
        JsonNode part = array.get(i);
        JsonNode changed = part.isContainer() ? change.apply(part) : part;
        if (!isIdentical(changed, part)) {
          copy = isIdentical(copy, array) ? array.arrayNode().addAll(array) : copy;
          copy.set(i, changed);
        }
      }
      return copy;
    }
    if (value instanceof ObjectNode object) {
      ObjectNode copy = object;
      for (Map.Entry<String, JsonNode> member : object.properties()) {
        JsonNode part = member.getValue();
        JsonNode changed = part.isContainer() ? change.apply(part) : part;
        if (!isIdentical(changed, part)) {
          copy = isIdentical(copy, object) ? object.objectNode().setAll(object) : copy;
          copy.set(member.getKey(), changed);
        }
      }
      return copy;
    }
    return value;
  }

  /** Returns whether two are one object, which tells without a comparison that nothing changed. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isIdentical(Object one, Object other) {
    return one == other;
  }
}
