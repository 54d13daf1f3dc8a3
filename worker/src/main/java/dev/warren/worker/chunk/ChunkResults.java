package dev.warren.worker.chunk;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the results of a chunk's items, in the thread that runs them. */
public final class ChunkResults {
  /** Ends a chunk at the item behind its results. */
  public static final class EarlyEnd extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient TaskError error;
    private final @Nullable Duration retryAfter; // null if the item has failed for good

    EarlyEnd(TaskError error, @Nullable Duration retryAfter) {
      super(error.message(), null, false, false);
      this.error = error;
      this.retryAfter = retryAfter;
    }

    public Outcome outcome() {
      Failure failure = new Failure(error);
      return retryAfter == null
          ? new Outcome.Failed(failure)
          : new Outcome.Retry(failure, retryAfter);
    }

    /** Returns whether the item has a value, which is left for the next reply. */
    public boolean leavesItem() {
      return error.continuesChunk();
    }
  }

  /** Within one machine, larger parts would only wait longer for their reader. */
  private static final int LOCAL_BYTES = 1 << 20;

  private final List<@Nullable Object> unlogged = new ArrayList<>();
  private final @Nullable ChunkLog log;
  private final PackedValues one;
  private final boolean isLocal;
  private final boolean isStored;
  private final long maxBytes;
  private long bytes;
  private int size;
  private boolean hasOverflow;

  /**
   * @param log null for a chunk from Celery's clients, which has one result
   */
  public ChunkResults(TaskMessage chunk, @Nullable ChunkLog log, WireFormat wire) {
    this.log = log;
    this.one = wire.pack();
    this.isLocal = ChunkItems.in(chunk) != null;
    this.isStored = ChunkMessage.isStored(chunk);
    // The rest of a message is for the error of a failed item.
    this.maxBytes = isLocal ? LOCAL_BYTES : wire.maxMessageBytes() * 15L / 16;
  }

  public int size() {
    return size;
  }

  /**
   * Begins so many of the next items. Returns false if the chunk has to end before them, which it
   * does at half of its room, so that few results do not fit.
   */
  public boolean begin(int count) {
    return log == null || (!hasOverflow && bytes <= maxBytes / 2 && log.begin(size, size + count));
  }

  /**
   * Adds the result of the next item.
   *
   * @throws EarlyEnd if it cannot be encoded, or has no room in the reply of a stored chunk
   */
  public void add(@Nullable Object value) {
    if (log == null) {
      unlogged.add(value);
      size++;
      return;
    }
    one.clear();
    try {
      if (isLocal) {
        one.append("the result", value);
        bytes += one.bytes();
      } else {
        bytes += one.appendJson("the result", value) + 1;
      }
    } catch (EncodingException e) {
      throw notEncodable(String.valueOf(e.getMessage()));
    }
    if (bytes <= maxBytes && log.add(one)) {
      size++;
    } else if (isStored) {
      throw new EarlyEnd(ChunkOutcome.yielding(size == 0), Duration.ZERO);
    } else {
      hasOverflow = true;
    }
  }

  /** Returns the value of the run: all that is not in its log. */
  public @Nullable Object value() {
    return log == null ? unlogged : hasOverflow ? one : null;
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

  public boolean isStored() {
    return isStored;
  }
}
