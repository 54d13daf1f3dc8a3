package dev.warren.worker.control;

import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The arguments of a command. An invalid argument causes an {@link IllegalArgumentException} with
 * the reason.
 */
public record CommandArguments(ControlRequest command) {

  private static final double LONGEST_SECONDS = 1e9;
  private static final double MILLIS = 1_000;

  private @Nullable JsonNode value(String name) {
    return command.arguments().get(name) instanceof JsonNode node && !node.isNull() ? node : null;
  }

  boolean flag(String name) {
    JsonNode value = value(name);
    return value != null && value.asBoolean(false);
  }

  /** A required text. */
  String text(String name) {
    String text = textOr(name, "");
    if (text.isBlank()) {
      throw new IllegalArgumentException("argument '%s' is missing".formatted(name));
    }
    return text;
  }

  /** A text; a number counts as text. */
  String textOr(String name, String otherwise) {
    JsonNode value = value(name);
    if (value == null) {
      return otherwise;
    }
    if (!value.isValueNode()) {
      throw new IllegalArgumentException("argument '%s' is not a text".formatted(name));
    }
    return value.asString();
  }

  int numberOr(String name, int otherwise) {
    String text = textOr(name, String.valueOf(otherwise));
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "argument '%s' is not a whole number: %s".formatted(name, OneLine.of(text)), e);
    }
  }

  /** A number of seconds; null if missing or 0. */
  @Nullable Duration seconds(String name) {
    String text = textOr(name, "0");
    double seconds;
    try {
      seconds = Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "argument '%s' is not a number of seconds: %s".formatted(name, OneLine.of(text)), e);
    }
    if (!(seconds >= 0 && seconds <= LONGEST_SECONDS)) {
      throw new IllegalArgumentException(
          "argument '%s' is not 0 to 1,000,000,000 seconds: %s".formatted(name, OneLine.of(text)));
    }
    return seconds == 0 ? null : Duration.ofMillis(Math.max(1, Math.round(seconds * MILLIS)));
  }

  /** Values by name, from an object with values or lists of values, or from texts "name=value". */
  Map<String, List<Object>> stamps(String name) {
    Map<String, List<Object>> stamps = new LinkedHashMap<>();
    JsonNode value = value(name);
    if (value != null && value.isObject()) {
      for (Map.Entry<String, JsonNode> stamp : value.properties()) {
        List<Object> values = stamps.computeIfAbsent(stamp.getKey(), key -> new ArrayList<>());
        if (stamp.getValue().isArray()) {
          stamp.getValue().forEach(values::add);
        } else {
          values.add(stamp.getValue());
        }
      }
      return stamps;
    }
    for (String pair : texts(name)) {
      String[] parts = pair.split("=", 2);
      stamps
          .computeIfAbsent(parts[0], key -> new ArrayList<>())
          .add(parts.length == 1 ? "" : parts[1]);
    }
    return stamps;
  }

  /**
   * Texts from a single text, a list, or the names in an object; empty if the argument is missing.
   */
  List<String> texts(String name) {
    JsonNode value = value(name);
    return value != null && value.isObject()
        ? new ArrayList<>(value.propertyNames())
        : WireFormat.strings(value);
  }

  /** The texts in an object; empty if the argument is missing. */
  Map<String, String> textsByName(String name) {
    Map<String, String> texts = new LinkedHashMap<>();
    JsonNode value = value(name);
    if (value != null) {
      value.forEachEntry((key, text) -> texts.put(key, text.asString("")));
    }
    return texts;
  }
}
