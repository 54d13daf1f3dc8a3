package dev.warren.client.submit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The unread items of a map. While its caller waits, they are the caller's own objects, and a
 * collection that may compute them is read only as far as needed. Before the caller goes on, they
 * are {@link #copyRest copied}. It lets go of each listed item that it hands out, so that the input
 * can shrink while the results grow. Thread-safe.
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
  private int taken; // of the listed ones
  private int unread;
  private @Nullable Throwable failure; // of the collection, behind the listed items

  MapInput(Collection<? extends @Nullable Object> items, int size) {
    this.items = items;
    this.unread = size;
  }

  /** Returns the next items. Runs the user's code, and throws if there are fewer. */
  synchronized @Nullable Object[] take(int count) throws Throwable {
    open();
    @Nullable Object[] next = new Object[count];
    if (computed == null) {
      if (failure != null && taken + count > listed.length) {
        throw failure;
      }
      System.arraycopy(
          listed, Objects.checkFromIndexSize(taken, count, listed.length), next, 0, count);
      Arrays.fill(listed, taken, taken + count, null);
      taken += count;
    } else {
      for (int i = 0; i < count; i++) {
        next[i] = computed.next();
      }
    }
    unread -= count;
    return next;
  }

  /** Replaces the unread items by copies. A failure of the collection waits for {@link #take}. */
  synchronized void copyRest(UnaryOperator<@Nullable Object> copy) {
    @Nullable Object[] copies = new Object[unread];
    int count = 0;
    try {
      open();
      for (; count < copies.length; count++) {
        copies[count] = copy.apply(computed == null ? listed[taken + count] : computed.next());
      }
    } catch (RuntimeException | Error e) {
      failure = e;
      copies = Arrays.copyOf(copies, count);
    }
    items = null;
    computed = null;
    listed = copies;
    taken = 0;
  }

  private void open() {
    if (items != null) {
      if (PLAIN_LISTS.contains(items.getClass()) && items.size() <= MAX_LISTED) {
        listed = items.toArray();
      } else {
        computed = items.iterator();
      }
      items = null;
    }
  }
}
