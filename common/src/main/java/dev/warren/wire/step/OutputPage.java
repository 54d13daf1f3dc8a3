package dev.warren.wire.step;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a reader gets of a stream. A value is a page with at most one entry.
 *
 * @param next the offset after which the next page begins
 * @param isLast whether the task has finished, and nothing follows
 */
public record OutputPage(List<Entry> entries, long next, boolean isLast) {
  /**
   * A chunk or a retraction.
   *
   * @param json null for a retraction
   * @param from the first offset that is retracted
   * @param to the last one
   */
  public record Entry(long offset, @Nullable String json, long from, long to) {}
}
