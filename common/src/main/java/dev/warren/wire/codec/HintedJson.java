package dev.warren.wire.codec;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value with a note for Java. Like an {@link Envelope}, this wrapper is JSON and stands in the
 * value's place, so whatever only moves, stores or collects values keeps the note:
 *
 * <pre>{@code
 * {"__warren_value__": {"id": "7d44…"}, "types": {"fields": {"id": "uuid"}}}
 * {"__warren_value__": ["b", "a"], "compared": ["a", "b"], "identity": null}
 * }</pre>
 *
 * <p>{@code types} has the {@link TypeHints}. {@code compared} and {@code identity} have the copies
 * of a {@link ComparedValue}. Views and searches get the value with its {@link SubtypeNames}. A
 * message that Python may read has the {@link #plain} value, with the {@link #hints} beside it.
 *
 * <p>No method changes a tree that it is given.
 */
@NullMarked
public final class HintedJson {
  /** The first member of a wrapper. */
  public static final String MARK = "__warren_value__";

  /** The name under which a message has the hints of its plain body. */
  public static final String BESIDE = "warren_types";

  static final String TYPES = "types";
  static final String COMPARED = "compared";
  static final String IDENTITY = "identity";

  private HintedJson() {}

  public static boolean isWrapper(JsonNode value) {
    return value instanceof HintedScalarNode
        || (value.isObject()
            && value.has(MARK)
            && value.propertyNames().iterator().next().equals(MARK));
  }

  /** Returns whether a value, without any wrapper, is neither an object nor an array. */
  public static boolean isScalar(JsonNode value) {
    return value instanceof HintedScalarNode || !value.isContainer();
  }

  /** Returns whether some JSON may have a wrapper. */
  public static boolean mayBeIn(byte[] json) {
    return Secrets.contains(json, MARK);
  }

  static JsonNode wrap(JsonNode value, TypeHints hints) {
    return value.isContainer()
        ? JsonLimits.NODES.objectNode().set(MARK, value).set(TYPES, hints.json())
        : new HintedScalarNode(value, hints);
  }

  static void write(
      Object value, TypeHints hints, JsonGenerator json, SerializationContext context) {
    if (hints.isEmpty()) {
      context.writeValue(json, value);
      return;
    }
    context.writeValue(json.writeStartObject().writeName(MARK), value);
    hints.json().serialize(json.writeName(TYPES), context);
    json.writeEndObject();
  }

  /** Returns a wrapper with its value, and any compared copy, changed alike. */
  public static JsonNode withContent(JsonNode wrapper, UnaryOperator<JsonNode> change) {
    ObjectNode copy = JsonLimits.NODES.objectNode();
    wrapper.forEachEntry(
        (name, part) -> copy.set(name, name.equals(TYPES) ? part : change.apply(part)));
    return copy;
  }

  /** Returns a value without wrappers; the value itself if it has none. */
  public static JsonNode plain(JsonNode value) {
    return isWrapper(value) ? plain(value.get(MARK)) : Secrets.inside(value, HintedJson::plain);
  }

  /** Returns the form without hints by which older keys know a value; see {@link ValueIdentity}. */
  public static JsonNode compared(JsonNode value) {
    return isWrapper(value)
        ? compared(value.get(value.has(COMPARED) ? COMPARED : MARK))
        : Secrets.inside(value, HintedJson::compared);
  }

  /** Returns a value without the compared copies that it may have. */
  public static JsonNode uncompared(JsonNode value) {
    return isWrapper(value) && (value.has(COMPARED) || value.has(IDENTITY))
        ? value.get(MARK)
        : value;
  }

  /** Returns the hints of all wrappers in a value, as those of its {@link #plain} form. */
  public static TypeHints hints(JsonNode value) {
    if (!value.isContainer()) {
      return TypeHints.NONE;
    }
    if (isWrapper(value)) {
      if (!value.has(TYPES)) {
        return hints(value.get(MARK));
      }
      TypeHints own = TypeHints.of(value.get(TYPES));
      return own.type() == null ? own.as(TypeHints.WRAPPED, null) : own;
    }
    Map<String, TypeHints> fields = new LinkedHashMap<>();
    NavigableMap<Integer, TypeHints> items = new TreeMap<>();
    for (Map.Entry<String, JsonNode> member : value.properties()) {
      TypeHints part = hints(member.getValue());
      if (!part.isEmpty()) {
        fields.put(member.getKey(), part);
      }
    }
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      TypeHints.append(items, i, hints(value.get(i)));
    }
    return TypeHints.ofParts(fields, items);
  }

  /** Puts the wrappers back whose {@link #hints} stood beside a plain value. */
  public static JsonNode attach(JsonNode value, TypeHints hints) {
    if (hints.isEmpty()) {
      return value;
    }
    if (hints.type() != null) {
      return wrap(value, hints);
    }
    return Json.mapParts(
        value,
        (index, part) -> attach(part, hints.item(index)),
        (name, part) -> attach(part, hints.field(name)));
  }

  /** Marks the objects in a value as written by Celery, so that Java may read a part of them. */
  public static JsonNode foreign(JsonNode value) {
    return value.isObject() && !isWrapper(value)
        ? wrap(value, TypeHints.ofType(TypeHints.FOREIGN, null))
        : value.isArray() ? Secrets.inside(value, HintedJson::foreign) : value;
  }

  /** Returns JSON text, which may be cut off, without wrappers. All else keeps its spelling. */
  public static String plain(String json) {
    if (!json.contains(MARK)) {
      return json;
    }
    StringBuilder plain = new StringBuilder(json.length());
    Deque<Integer> wrappers = new ArrayDeque<>(); // the depths of those that are open
    int copied = 0;
    try (JsonParser parser = Json.forTrees().createParser(json)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        int at = (int) parser.currentTokenLocation().getCharOffset();
        int depth = parser.streamReadContext().getNestingDepth();
        boolean isName = token == JsonToken.PROPERTY_NAME;
        if (isName
            && parser.streamReadContext().getCurrentIndex() == 0
            && parser.currentName().equals(MARK)) {
          plain.append(json, copied, json.lastIndexOf('{', at));
          copied = json.indexOf(':', at) + 1;
          wrappers.push(depth);
        } else if (!wrappers.isEmpty()
            && wrappers.getFirst() == (isName ? depth : depth + 1)
            && (isName || token == JsonToken.END_OBJECT)) {
          plain.append(json, copied, isName ? json.lastIndexOf(',', at) : at);
          copied = json.length(); // in case that the text ends within the note
          while (parser.streamReadContext().getNestingDepth() >= wrappers.getFirst()) {
            parser.nextToken();
          }
          copied = (int) parser.currentTokenLocation().getCharOffset() + 1;
          wrappers.pop();
        }
      }
    } catch (JacksonException cutOff) {
      // The rest stays as it is.
    }
    return plain.append(json, copied, json.length()).toString();
  }
}
