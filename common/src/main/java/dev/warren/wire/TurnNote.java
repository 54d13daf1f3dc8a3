package dev.warren.wire;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a failure tells the admission. It travels in the place of a chunk's partial values, which no
 * single task has.
 *
 * @param demand the {@link Turn#text} without which a worker does not run the task, or null
 * @param closes the limit that the task closes, or null
 * @param keyOnly whether it closes the limit only for its own key
 * @param millis for how long
 */
public record TurnNote(
    @Nullable String demand, @Nullable String closes, boolean keyOnly, long millis) {

  public static TurnNote demanding(Turn turn) {
    return new TurnNote(turn.text(), null, false, 0);
  }

  /** Reads the partial values of a failure; null if they are no note. */
  public static @Nullable TurnNote read(@Nullable String json) {
    if (json == null || !json.startsWith("{")) {
      return null;
    }
    JsonNode note = JsonMapper.shared().readTree(json);
    if (!note.has("demand") && !note.has("closes")) {
      return null;
    }
    return new TurnNote(
        note.path("demand").stringValue(null),
        note.path("closes").stringValue(null),
        note.path("keyOnly").asBoolean(false),
        note.path("millis").asLong(0));
  }

  /** A tree, which no setting of an application's mapper changes. */
  public JsonNode json() {
    return JsonMapper.shared().valueToTree(this);
  }
}
