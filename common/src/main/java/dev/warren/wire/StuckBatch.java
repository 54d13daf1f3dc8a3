package dev.warren.wire;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The partial result of a stored chunk whose batch ignores its interrupt. All items of that batch
 * fail, because they still run. It is no list, so an engine that does not know it fails the whole
 * chunk and sends nothing again.
 */
@NullMarked
public final class StuckBatch {
  /** The member with the values of the items before the batch. */
  public static final String VALUES = "values";

  /** The member with the number of the batch's items. */
  public static final String SIZE = "stuck";

  private StuckBatch() {}

  /** Returns a tree, which no setting of an application's mapper changes. */
  public static JsonNode json(List<?> values, int size) {
    return JsonNodeFactory.instance.objectNode().putPOJO(VALUES, values).put(SIZE, size);
  }
}
