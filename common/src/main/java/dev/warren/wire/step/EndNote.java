package dev.warren.wire.step;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the failure of a task means beyond its error. It travels as a {@link TurnNote} does. A held
 * task is reported as a retry, so an engine that knows no notes only runs it again later.
 */
public enum EndNote {
  /** The task waits for a repair. */
  HELD,
  /** The task's code, or an operator, has said that it fails. */
  FINAL,
  /** The task runs again, and uses up no retry. */
  SNOOZED;

  private static final String MEMBER = "end";

  /** Reads the partial values of a failure; null if they have no such note. */
  public static @Nullable EndNote read(@Nullable String json) {
    return json == null || !json.startsWith("{") ? null : in(JsonMapper.shared().readTree(json));
  }

  /** As {@link #read}, of the value of an outcome. */
  public static @Nullable EndNote in(@Nullable Object value) {
    String name = value instanceof JsonNode note ? note.path(MEMBER).asString("") : "";
    return Stream.of(values()).filter(one -> one.name().equals(name)).findFirst().orElse(null);
  }

  /** Returns this note beside the one that a failure has already, if any. */
  public JsonNode beside(@Nullable Object other) {
    ObjectNode note =
        other instanceof ObjectNode known
            ? known.deepCopy()
            : JsonMapper.shared().createObjectNode();
    return note.put(MEMBER, name());
  }
}
