package dev.warren.worker.execute;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An item of a chunk failed; carries the values of the items before it. */
final class ChunkFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Throwable failure;
  private final boolean isBetweenItems;
  private final transient List<@Nullable Object> values;

  /**
   * @param failure the exception that the item threw
   * @param isBetweenItems whether the chunk was asked to end before its next item began
   */
  ChunkFailedException(Throwable failure, List<@Nullable Object> values, boolean isBetweenItems) {
    super(null, failure, false, false);
    this.isBetweenItems = isBetweenItems;
    this.failure = failure;
    this.values = values;
  }

  boolean isBetweenItems() {
    return isBetweenItems;
  }

  Throwable failure() {
    return failure;
  }

  List<@Nullable Object> values() {
    return values;
  }
}
