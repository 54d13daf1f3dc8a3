package dev.warren.worker.execute;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * Collects the results of a chunk's items, which share one reply. A stored chunk ends before they
 * outgrow it, and its store sends the remaining items again. Not thread-safe.
 */
@NullMarked
final class ChunkResults {

  /** Ends a stored chunk at the item behind its results. */
  static final class Overflow extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean failsItem;

    private Overflow(String message, boolean failsItem) {
      super(message, null, false, false);
      this.failsItem = failsItem;
    }

    Outcome outcome(List<@Nullable Object> results) {
      String why = String.valueOf(getMessage());
      return failsItem
          ? new Outcome(
              Outcome.Kind.FAILED, results, new TaskError("ResultNotEncodable", why, null))
          : new Outcome(
              Outcome.Kind.RETRY,
              results,
              new TaskError(TaskError.CHUNK_FULL, why, null),
              Duration.ZERO);
    }
  }

  private static final String FULL = "the results so far fill a message";

  private final List<@Nullable Object> values = new ArrayList<>();
  private final @Nullable WireFormat wire;
  private final long maxBytes;
  private long bytes;

  /**
   * @param wire measures the results; null if the chunk cannot end early
   */
  ChunkResults(@Nullable WireFormat wire) {
    this.wire = wire;
    // The rest of the message is for the error of a failed item.
    this.maxBytes = wire == null ? Long.MAX_VALUE : wire.maxMessageBytes() * 15L / 16;
  }

  List<@Nullable Object> values() {
    return values;
  }

  /** Throws {@link Overflow} at half of the limit, so that few items run in vain. */
  void requireRoom() {
    if (bytes > maxBytes / 2) {
      throw new Overflow(FULL, false);
    }
  }

  /** Adds the result of the next item, or throws {@link Overflow}. */
  void add(@Nullable Object value) {
    if (wire == null) {
      values.add(value);
      return;
    }
    byte[] json;
    try {
      json = wire.writeItem(value).body();
    } catch (EncodingException e) {
      throw new Overflow(String.valueOf(e.getMessage()).replace("the item", "the result"), true);
    }
    if (json.length > maxBytes) {
      throw new Overflow(
          "the result has %d bytes, and may have %d in a chunk; use a chunk size of 1"
              .formatted(json.length, maxBytes),
          true);
    }
    if (bytes + json.length > maxBytes) {
      throw new Overflow(FULL, false);
    }
    bytes += json.length + 1;
    values.add(new RawValue(new String(json, StandardCharsets.UTF_8)));
  }
}
