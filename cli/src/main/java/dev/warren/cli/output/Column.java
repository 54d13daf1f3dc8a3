package dev.warren.cli.output;

import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.Envelope;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A column of a table.
 *
 * @param title the name of the JSON field. Dots lead to a field of an inner object
 * @param isTime whether the values are timestamps, which people see relative to now
 */
public record Column(String title, boolean isTime) {

  /**
   * Warren's own lists and maps, which people see without JSON's marks. Users' values keep them.
   */
  private static final Set<String> PLAIN =
      Set.of("beforePause", "limits", "perKey", "present", "runnableBy", "skipped");

  /**
   * Returns columns for the fields of these names. Names that end with {@code At} are timestamps.
   */
  public static List<Column> of(String... fields) {
    return Arrays.stream(fields).map(field -> new Column(field, field.endsWith("At"))).toList();
  }

  /** The heading in a table for people. */
  String heading() {
    String name =
        switch (title) {
          case "slots.all" -> "slots";
          case "paused.since" -> "pausedSince";
          case "matches.value" -> "matches";
          case "argsBrief" -> "arguments";
          default -> title.substring(title.lastIndexOf('.') + 1).replaceFirst("At$", "");
        };
    return name.replaceAll("[A-Z]", " $0").toUpperCase(Locale.ROOT);
  }

  /**
   * As {@link #text}, but an error is its type and the first line of its message, and a step's
   * encoded value is one word.
   */
  String forPeople(JsonNode row) {
    JsonNode value = value(row);
    if (value.has(Envelope.MARK) && title.equals("value")) {
      return PythonText.ENCODED;
    }
    if (title.equals("report") && value.isArray()) {
      return value.valueStream().map(Column::plain).collect(Collectors.joining(" "));
    }
    if (title.equals("matches") && value.has("exact")) {
      return (value.path("exact").asBoolean(true) ? "" : "more than ") + value.path("value");
    }
    if (PLAIN.contains(title) && value.isContainer()) {
      Stream<String> parts =
          value.isArray()
              ? value.valueStream().map(Column::plain)
              : value
                  .propertyStream()
                  .filter(one -> !one.getKey().equals("history"))
                  .map(one -> one.getKey() + " " + plain(one.getValue()));
      return parts.collect(Collectors.joining(", "));
    }
    return title.equals("error") && value.has("type") && value.has("message")
        ? value.path("type").asString("")
            + ": "
            + value.path("message").asString("").strip().lines().findFirst().orElse("")
        : text(row);
  }

  private JsonNode value(JsonNode row) {
    JsonNode value = row;
    for (String field : title.split("[.]")) {
      value = value.path(field);
    }
    return value;
  }

  /** Returns the value as text: empty if it is absent, JSON if it is no scalar. */
  String text(JsonNode row) {
    JsonNode value = value(row);
    if (value.isMissingNode() || value.isNull()) {
      return "";
    }
    return plain(value);
  }

  private static String plain(JsonNode value) {
    return value.isValueNode() ? value.asString() : value.toString();
  }
}
