package dev.warren.worker.reflect;

import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A parameter of a task, as a worker describes it to producers.
 *
 * @param schema the JSON Schema of its argument; for {@link Kind#REST}, of each one
 */
public record TaskParameter(String name, Kind kind, JsonNode schema) {

  /** How many arguments a parameter takes. */
  public enum Kind {
    REQUIRED,
    OPTIONAL,
    /** All further positional arguments. */
    REST,
    /** All keyword arguments that no other parameter takes. */
    KEYWORDS
  }

  /**
   * Its part of the answer to the command {@code task_parameters}, whatever the mapper's modules.
   */
  public Map<String, Object> answer() {
    return Map.of("name", name, "kind", kind.name().toLowerCase(Locale.ROOT), "schema", schema);
  }
}
