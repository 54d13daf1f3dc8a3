package dev.warren.client.result;

import dev.warren.WarrenException;
import dev.warren.wire.codec.Causes;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Items of a map or a stream that travel in one message.
 *
 * @param items the items
 * @param handle the handle of the message's task
 * @param values completes when the handle does, with one value for each item
 * @param <R> the values' type
 */
public record Chunk<R>(
    List<? extends @Nullable Object> items,
    PendingResult<?> handle,
    CompletableFuture<List<R>> values) {

  /** Returns a chunk of one item, which travels as the plain task. */
  public static <R> Chunk<R> ofOne(
      List<? extends @Nullable Object> items, PendingResult<R> handle) {
    // A result may be null, which List.of refuses.
    return new Chunk<>(items, handle, handle.future().thenApply(Collections::singletonList));
  }

  /** Returns a chunk of several items, whose task returns a list of values. */
  public static <R> Chunk<R> ofMany(
      List<? extends @Nullable Object> items, PendingResult<List<R>> handle) {
    return new Chunk<>(
        items, handle, handle.future().thenApply(values -> complete(values, items.size())));
  }

  private static <R> List<R> complete(@Nullable List<R> values, int items) {
    if (values == null || values.size() != items) {
      throw new WarrenException(
          "a chunk of %d items came back with %s values"
              .formatted(items, values == null ? "no" : values.size()));
    }
    return values;
  }

  /** Returns the failure that {@link #values} ended with. */
  public static WarrenException failure(Throwable thrown) {
    Throwable cause = Causes.unwrap(thrown);
    return cause instanceof WarrenException known
        ? known
        : new WarrenException("a chunk failed", cause);
  }

  public int size() {
    return items.size();
  }

  /** Returns how many items are done, according to the worker's latest progress report. */
  long itemsDone() {
    return size() == 1 ? 0 : Math.min(size(), handle.progress().current());
  }

  /**
   * Returns the values of the items before the failing one; null if the worker did not report them.
   */
  @SuppressWarnings("unchecked") // the handle of several items was made for a list of R
  public @Nullable List<R> partial() {
    return size() == 1 ? null : (List<R>) handle.partial();
  }
}
