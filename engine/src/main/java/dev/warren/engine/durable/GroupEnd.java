package dev.warren.engine.durable;

import dev.warren.schedule.Hash;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * What follows a group over REST: checked calls, as the bodies of tasks.
 *
 * @param then runs if all items have succeeded, or null
 * @param takesResults whether {@code then} gets the list of their results
 * @param onFailure runs if an item has failed, or null
 */
public record GroupEnd(
    @Nullable JsonNode then, boolean takesResults, @Nullable JsonNode onFailure) {
  /** The keyword argument of the waiting workflow, and the header of these calls. */
  public static final String GROUP = "group_id";

  public static final String THEN = "then";
  public static final String ON_FAILURE = "onFailure";

  /** The id of the workflow that waits for a group. */
  public static UUID idFor(UUID group) {
    return Hash.uuid(group, THEN);
  }

  /** The stages of that workflow, of which it runs one. */
  public JsonNode stages() {
    ArrayNode stages = JsonNodeFactory.instance.arrayNode();
    if (then != null) {
      stages.addObject().put("name", THEN).put("takes", takesResults).set("call", then);
    }
    if (onFailure != null) {
      stages.addObject().put("name", ON_FAILURE).set("call", onFailure);
    }
    return stages;
  }
}
