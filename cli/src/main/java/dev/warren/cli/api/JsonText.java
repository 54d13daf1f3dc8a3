package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes JSON as text, so that numbers keep all their digits. */
public final class JsonText {

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private JsonText() {}

  /**
   * Parses a text.
   *
   * @throws JacksonException if the text is not a single JSON value
   */
  public static JsonNode parse(String text) {
    return MAPPER.readTree(text);
  }

  /** Whether a text is a single JSON value. */
  public static boolean isJson(String text) {
    try {
      return !parse(text).isMissingNode();
    } catch (JacksonException e) {
      return false;
    }
  }

  /**
   * Returns the fields of an object; the values are JSON texts, exactly as they were written.
   *
   * @throws CliException if the text is no object
   */
  public static Map<String, String> fields(String text) {
    Map<String, String> fields = new LinkedHashMap<>();
    try (JsonParser parser = MAPPER.createParser(text.toCharArray())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw CliException.usage("not a JSON object");
      }
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        parser.nextToken();
        int begin = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren().finishToken();
        fields.put(name, text.substring(begin, (int) parser.currentLocation().getCharOffset()));
      }

    } catch (JacksonException e) {
      throw CliException.usage("not JSON: " + e.getOriginalMessage());
    }
    return fields;
  }

  /** Returns a text as a JSON string. */
  public static String quoted(String text) {
    return MAPPER.writeValueAsString(text);
  }

  /** Adds a string to the fields of an object, unless it is null. */
  public static void put(Map<String, String> fields, String name, @Nullable String text) {
    if (text != null) {
      fields.put(name, quoted(text));
    }
  }

  /** Adds a number, unless it is null. */
  public static void put(Map<String, String> fields, String name, @Nullable Number number) {
    if (number != null) {
      fields.put(name, number.toString());
    }
  }

  /** Adds a duration as seconds, unless it is null. */
  public static void put(Map<String, String> fields, String name, @Nullable Duration time) {
    put(fields, name, time == null ? null : time.toMillis() / 1000.0);
  }

  /** Returns what the user meant: the text itself if it is JSON, else the text as a JSON string. */
  public static String valueOf(String text) {
    return isJson(text) ? text : quoted(text);
  }

  /** Returns a JSON array of JSON texts. */
  public static String array(List<String> values) {
    return "[" + String.join(",", values) + "]";
  }

  /** Returns a JSON object; the values are JSON texts. */
  public static String object(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(field -> quoted(field.getKey()) + ":" + field.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }
}
