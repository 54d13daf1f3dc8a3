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
public final class ChunkResults {

  /** Ends a stored chunk at the item behind its results. */
  static final class EarlyEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient TaskError error;
    private final @Nullable Duration retryAfter; // null if the item has failed for good

    EarlyEnd(TaskError error, @Nullable Duration retryAfter) {
      super(error.message(), null, false, false);
      this.error = error;
      this.retryAfter = retryAfter;
    }

    Outcome outcome(@Nullable List<?> results) {
      return new Outcome(
          retryAfter == null ? Outcome.Kind.FAILED : Outcome.Kind.RETRY,
          results,
          error,
          retryAfter);
    }
  }

  private static final TaskError FULL =
      new TaskError(TaskError.CHUNK_FULL, "its remaining items go on in a new message", null);

  private final List<@Nullable Object> values = new ArrayList<>();
  private final @Nullable WireFormat wire;
  private final @Nullable StepLine line = StepLine.current();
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

  /** Throws {@link EarlyEnd} at half of the limit, so that few results need a checkpoint. */
  void requireRoom() {
    if (bytes > maxBytes / 2) {
      throw full();
    }
  }

  /** Says that so many of the next items begin as a batch. */
  void beginBatch(int size) {
    if (line != null) {
      line.batchBegins(values.size() + size);
    }
  }

  /** Adds the result of the next item, or throws {@link EarlyEnd}. */
  void add(@Nullable Object value) {
    if (wire == null) {
      values.add(value);
      return;
    }
    byte[] json = encode(wire, value);
    if (json.length > maxBytes) {
      throw notEncodable(
          "the result has %d bytes, and may have %d in a chunk; use a chunk size of 1"
              .formatted(json.length, maxBytes));
    }
    if (bytes + json.length > maxBytes) {
      throw full();
    }
    bytes += json.length + 1;
    values.add(raw(json));
    if (line != null) {
      line.itemFinished(json);
    }
  }

  static Object raw(byte[] json) {
    return new RawValue(new String(json, StandardCharsets.UTF_8));
  }

  /** Returns the outcome that keeps these values, and has the store send the remaining items. */
  public static Outcome continueAfter(List<?> values) {
    return full().outcome(values);
  }

  /** Returns the end after which the store sends the remaining items at once, using no retry. */
  static EarlyEnd full() {
    return new EarlyEnd(FULL, Duration.ZERO);
  }

  /** Returns whether an exception of {@link #add} leaves the item for the next reply. */
  static boolean isFull(EarlyEnd end) {
    return end.error.equals(FULL);
  }

  /** Returns the JSON of a result, or throws {@link EarlyEnd}. */
  static byte[] encode(WireFormat wire, @Nullable Object value) {
    try {
      return wire.writeItem(value).body();
    } catch (EncodingException e) {
      throw notEncodable(String.valueOf(e.getMessage()).replace("the item", "the result"));
    }
  }

  private static EarlyEnd notEncodable(String why) {
    return new EarlyEnd(new TaskError("ResultNotEncodable", why, null), null);
  }
}
