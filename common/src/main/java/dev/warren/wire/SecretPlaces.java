package dev.warren.wire;

import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Where the arguments of one task have secrets, as its worker knows it. A caller over REST, in
 * Python or with a {@code TaskRef} does not know, and marks nothing. Immutable.
 *
 * <p>A place is {@code true} for a secret. Otherwise it is an object with the places inside a
 * value, by name or index, where {@link #EACH} stands for all that it does not list.
 *
 * @param json the place of <code>{"args": […], "kwargs": {…}}</code>
 */
public record SecretPlaces(JsonNode json) {

  public static final String ARGS = "args";
  public static final String KWARGS = "kwargs";
  public static final String EACH = "*";

  /** The member of a worker's heartbeat with the places of its tasks, by name. */
  public static final String ANNOUNCED = "secrets";

  public static final SecretPlaces NONE = new SecretPlaces(JsonNodeFactory.instance.objectNode());

  public boolean isEmpty() {
    return json.isEmpty();
  }

  /** Returns whether the parameter of a name is a secret, or has one. */
  public boolean areIn(String parameter) {
    JsonNode place = json.path(KWARGS).path(parameter);
    return place.isObject() || place.booleanValue(false);
  }

  /** Returns the places in a list of items, each of which is the first argument, or all of them. */
  public JsonNode ofItems(boolean star) {
    JsonNode args = json.path(ARGS);
    return JsonNodeFactory.instance.objectNode().set(EACH, star ? args : inside(args, "0"));
  }

  /** Returns a value with a mark around each secret. Leaves an encoded value as it is. */
  public static JsonNode mark(JsonNode value, JsonNode place) {
    return change(value, place, Secrets::mark);
  }

  /** Passes the secrets in decoded arguments to a consumer. */
  public void collect(List<JsonNode> args, Map<String, JsonNode> kwargs, Consumer<JsonNode> each) {
    if (!isEmpty()) {
      UnaryOperator<JsonNode> pass =
          secret -> {
            each.accept(HintedJson.plain(secret));
            return secret;
          };
      change(JsonNodeFactory.instance.arrayNode().addAll(args), json.path(ARGS), pass);
      change(JsonNodeFactory.instance.objectNode().setAll(kwargs), json.path(KWARGS), pass);
    }
  }

  private static JsonNode change(JsonNode value, JsonNode place, UnaryOperator<JsonNode> secret) {
    if (!(place.isObject() || place.booleanValue(false))
        || value.isNull()
        || value.isMissingNode()
        || Secrets.isMark(value)
        || Envelope.read(value) != null) {
      return value;
    }
    if (HintedJson.isWrapper(value)) {
      return HintedJson.withContent(value, content -> change(content, place, secret));
    }
    if (value.isContainer() && place.isObject()) {
      return Json.mapParts(
          value,
          (index, part) -> change(part, inside(place, index.toString()), secret),
          (name, part) -> change(part, inside(place, name), secret));
    }
    return secret.apply(value); // also a text in the place of an object, which may be its JSON
  }

  private static JsonNode inside(JsonNode place, String name) {
    return place.has(name) ? place.get(name) : place.path(EACH);
  }
}
