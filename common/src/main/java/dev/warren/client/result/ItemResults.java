package dev.warren.client.result;

import dev.warren.WarrenException;
import org.jspecify.annotations.Nullable;

/** Collects how the items of a map or a stream end. Called on any thread; never blocks. */
public interface ItemResults {
  /** Takes the values of consecutive items, from an index on. It may keep the array. */
  void succeeded(long index, @Nullable Object[] values);

  /** Takes the failure of one item. */
  void failed(long index, WarrenException failure);
}
