package dev.warren.engine.schedule;

import dev.warren.engine.request.FieldErrors;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces {@code ${tick}}, {@code ${previousTick}} and {@code ${scheduleId}} in the strings of
 * arguments. {@code $$&#123;} writes {@code $&#123;}.
 */
public final class Placeholders {

  private static final Set<String> NAMES = Set.of("tick", "previousTick", "scheduleId");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\$\\{|\\$\\{([^}]*)}");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The value of each name that has one. */
  private final Map<String, String> values;

  /**
   * @param previous the tick that fired before; null for the first
   */
  Placeholders(String scheduleId, Instant tick, @Nullable Instant previous) {
    this.values =
        previous == null
            ? Map.of("scheduleId", scheduleId, "tick", tick.toString())
            : Map.of(
                "scheduleId",
                scheduleId,
                "tick",
                tick.toString(),
                "previousTick",
                previous.toString());
  }

  /** Whether a value is a string that {@link #fill} may change. */
  static boolean mayBeIn(JsonNode value) {
    return value.isString() && value.asString().contains("${");
  }

  /** Adds an error for each string with an unknown placeholder. */
  static void check(JsonNode value, String pointer, FieldErrors errors) {
    if (value.isString()) {
      Matcher matcher = PLACEHOLDER.matcher(value.asString());
      while (matcher.find()) {
        if (matcher.group(1) != null && !NAMES.contains(matcher.group(1))) {
          errors.add(
              pointer,
              "has an unknown placeholder; known are %s, and $${ writes ${"
                  .formatted(
                      NAMES.stream()
                          .sorted()
                          .map(name -> "${" + name + "}")
                          .collect(Collectors.joining(", "))));
        }
      }
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        check(value.get(i), pointer + "/" + i, errors);
      }
    } else {
      value.forEachEntry((name, member) ->
          check(member, pointer + "/" + name.replace("~", "~0").replace("/", "~1"), errors));
    }
  }

  /**
   * The value with all placeholders replaced. A string that is only one without a value is null.
   */
  JsonNode fill(JsonNode value) {
    return inStrings(value, this::filled);
  }

  /** The value that {@link #fill} turns into this one. */
  public static JsonNode escaped(JsonNode value) {
    return inStrings(value, text -> NODES.stringNode(text.replace("${", "$${")));
  }

  private static JsonNode inStrings(JsonNode value, Function<String, JsonNode> change) {
    if (value.isString()) {
      return change.apply(value.asString());
    }
    if (value.isArray()) {
      ArrayNode array = NODES.arrayNode(value.size());
      value.forEach(element -> array.add(inStrings(element, change)));
      return array;
    }
    if (value.isObject()) {
      ObjectNode object = NODES.objectNode();
      value.forEachEntry((name, member) -> object.set(name, inStrings(member, change)));
      return object;
    }
    return value;
  }

  private JsonNode filled(String text) {
    if (!text.contains("${")) {
      return NODES.stringNode(text);
    }
    if (text.equals("${previousTick}") && !values.containsKey("previousTick")) {
      return NODES.nullNode();
    }
    return NODES.stringNode(
        PLACEHOLDER
            .matcher(text)
            .replaceAll(found ->
                Matcher.quoteReplacement(
                    found.group(1) == null ? "${" : values.getOrDefault(found.group(1), "null"))));
  }
}
