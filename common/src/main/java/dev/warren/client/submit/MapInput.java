package dev.warren.client.submit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The unread items of a map. It lets go of each item of a plain list that it hands out, so that the
 * input can shrink while the results grow. Any other collection may compute its items, and is read
 * only as far as needed. Not thread-safe.
 */
@NullMarked
final class MapInput {
  /** So many items are small ones, and the collector would have to scan a second list of them. */
  private static final int MAX_LISTED = 100_000;

  private static final Set<Class<?>> PLAIN_LISTS =
      Set.of(ArrayList.class, List.of().getClass(), Arrays.asList().getClass());

  private @Nullable Collection<? extends @Nullable Object> items; // until the first are taken
  private @Nullable Iterator<? extends @Nullable Object> computed;
  private @Nullable Object[] listed = {};
  private int taken;

  MapInput(Collection<? extends @Nullable Object> items) {
    this.items = items;
  }

  /** Returns the next items. Runs the user's code, and throws if there are fewer. */
  @Nullable Object[] take(int count) {
    if (items != null) {
      if (PLAIN_LISTS.contains(items.getClass()) && items.size() <= MAX_LISTED) {
        listed = items.toArray();
      } else {
        computed = items.iterator();
      }
      items = null;
    }
    @Nullable Object[] next = new Object[count];
    if (computed == null) {
      System.arraycopy(
          listed, Objects.checkFromIndexSize(taken, count, listed.length), next, 0, count);
      Arrays.fill(listed, taken, taken + count, null);
      taken += count;
    } else {
      for (int i = 0; i < count; i++) {
        next[i] = computed.next();
      }
    }
    return next;
  }
}
