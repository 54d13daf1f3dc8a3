package dev.warren.wire.codec;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@link HintedJson} wrapper of a scalar. Each item of a map may need one, and an ordinary
 * object's hash table would cost more than a small task does. Unmodifiable.
 */
@NullMarked
@SuppressWarnings("serial") // Jackson serializes a node as its JSON
final class HintedScalarNode extends ObjectNode {
  final JsonNode scalar;
  final TypeHints hints;

  HintedScalarNode(JsonNode scalar, TypeHints hints) {
    super(JsonLimits.NODES, new Members(scalar, hints));
    this.scalar = scalar;
    this.hints = hints;
  }

  private static final class Members extends AbstractMap<String, JsonNode> {
    private final JsonNode scalar;
    private final TypeHints hints;

    Members(JsonNode scalar, TypeHints hints) {
      this.scalar = scalar;
      this.hints = hints;
    }

    @Override
    public @Nullable JsonNode get(@Nullable Object name) {
      return HintedJson.MARK.equals(name)
          ? scalar
          : HintedJson.TYPES.equals(name) ? hints.json() : null;
    }

    @Override
    public int size() {
      return 2;
    }

    @Override
    public Set<Map.Entry<String, JsonNode>> entrySet() {
      return Collections.unmodifiableSet(
          new LinkedHashSet<>(
              List.of(
                  Map.entry(HintedJson.MARK, scalar), Map.entry(HintedJson.TYPES, hints.json()))));
    }
  }
}
