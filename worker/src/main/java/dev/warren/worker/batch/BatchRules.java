package dev.warren.worker.batch;

import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.ValueIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Which calls of a task run together, and when their batch closes.
 *
 * @param keys the names of the parameters that all calls of a batch share, by their places
 */
@NullMarked
public record BatchRules(
    int size, Duration maxWait, int maxBytes, boolean halveOnFailure, Map<Integer, String> keys) {
  /** Each call of a batch holds a delivery and a thread. */
  public static final int LARGEST = 500;

  public static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  /**
   * Returns what is equal for calls that may run together. Equal values have different envelopes,
   * so encoded ones count as equal until they are decoded.
   */
  public List<@Nullable JsonNode> keyOf(
      List<? extends @Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs) {
    List<@Nullable JsonNode> key = new ArrayList<>();
    keys.forEach((place, name) -> {
      Object given = place < args.size() ? args.get(place) : kwargs.get(name);
      key.add(
          given instanceof JsonNode value && !Envelope.isIn(value)
              ? ValueIdentity.strict(value)
              : null);
    });
    return key;
  }
}
