package dev.warren.client.result;

import dev.warren.WarrenException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects how the items of a map or a stream end. Called on any thread; never blocks. */
public interface ItemResults {
  /** The most bytes that one map or stream keeps on their way, or for its reader. */
  long MAX_BYTES = Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16);

  /** Takes the values of consecutive items, from an index on. */
  void succeeded(long index, List<@Nullable Object> values);

  /** Returns whether a reader takes the results one by one, so that only some may be kept. */
  default boolean isStream() {
    return false;
  }

  /** Notes how many bytes the argument of a recent item has. */
  default void weighArgument(long bytes) {}

  /** Notes how many bytes the result of a recent item has. */
  default void weighResult(long bytes) {}

  /** Records that all unfinished items are in their queue, and need this client no more. */
  default void allAccepted() {}

  /** Returns whether there is room for the result of an item. Takes no lock. */
  default boolean hasRoomFor(long index) {
    return true;
  }

  /** Takes the failure of one item. */
  void failed(long index, WarrenException failure);
}
