package dev.warren;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a list. A page may be short, or even empty, although more follows: only {@link #next}
 * tells the end.
 *
 * @param next the cursor of the next page, which never expires and fits a URL; null on the last
 */
public record Page<T>(List<T> items, @Nullable String next) {
  /** Copies the list. */
  public Page {
    items = List.copyOf(items);
  }
}
