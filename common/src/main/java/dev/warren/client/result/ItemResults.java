package dev.warren.client.result;

import dev.warren.WarrenException;
import org.jspecify.annotations.Nullable;

/** Collects how the items of a map or a stream end. Called on any thread; never blocks. */
public interface ItemResults {
  /** Takes the values of consecutive items, from an index on. It may keep the array. */
  void succeeded(long index, @Nullable Object[] values);

  /** Notes how many bytes the argument or the result of a recent item has. */
  default void weigh(long bytes) {}

  /** Returns whether there is room for the result of an item. Takes no lock. */
  default boolean hasRoomFor(long index) {
    return true;
  }

  /** Takes the failure of one item. */
  void failed(long index, WarrenException failure);
}
