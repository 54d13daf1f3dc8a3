package dev.warren.worker.slot;

import dev.warren.collection.BoundedMaps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids that were added last, up to a number; the oldest is dropped first. Thread-safe.
 *
 * <p>Nearly all ids are UUIDs. A ring holds each UUID as two numbers, in the order of arrival, and
 * an open hash table points into the ring. A UUID takes about 24 bytes, a sixth of its size in a
 * set of texts. Other ids are kept as texts, and fewer of them.
 */
final class RevokedIds {

  private static final int FIRST_SIZE = 1 << 10;
  private static final int FREE = 0; // an entry of the table is an index of the ring plus one
  private static final int OTHERS_SHARE = 10;

  private final int most;
  private final Set<String> others;
  private long[] high = new long[FIRST_SIZE];
  private long[] low = new long[FIRST_SIZE];
  private int[] table = new int[FIRST_SIZE * 4];
  private int next; // the next index of the ring
  private int used; // entries of the ring that were ever used

  /**
   * @param most how many ids are kept; a power of two, at least 1,024
   */
  RevokedIds(int most) {
    if (most < FIRST_SIZE || Integer.bitCount(most) != 1) {
      throw new IllegalArgumentException(
          "the capacity is too small or not a power of two: " + most);
    }
    this.most = most;
    this.others = Collections.newSetFromMap(BoundedMaps.fifo(most / OTHERS_SHARE));
  }

  synchronized void add(String id) {
    UUID uuid = uuid(id);
    if (uuid == null) {
      others.remove(id);
      others.add(id);
      return;
    }
    if (used == high.length && used < most) {
      grow();
    }
    if (used == high.length) {
      forget(next);
    } else {
      used++;
    }
    high[next] = uuid.getMostSignificantBits();
    low[next] = uuid.getLeastSignificantBits();
    table[place(high[next], low[next])] = next + 1; // an earlier entry of the same id is now void
    next = (next + 1) % high.length;
  }

  synchronized boolean isEmpty() {
    return used == 0 && others.isEmpty();
  }

  synchronized boolean contains(String id) {
    UUID uuid = uuid(id);
    return uuid == null
        ? others.contains(id)
        : table[place(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits())] != FREE;
  }

  /** The ids that were added last, up to a number, in that order; texts first. */
  synchronized List<String> last(int number) {
    List<String> ids = new ArrayList<>();
    for (int back = 1; back <= used && ids.size() < number; back++) {
      int at = (next - back + high.length) % high.length;
      if (table[place(high[at], low[at])] == at + 1) {
        ids.add(new UUID(high[at], low[at]).toString());
      }
    }
    List<String> texts = new ArrayList<>(others);
    Collections.reverse(texts);
    ids.addAll(texts.subList(0, Math.min(texts.size(), Math.max(0, number - ids.size()))));
    Collections.reverse(ids);
    return ids;
  }

  /** The id as a UUID; null if its text is not a UUID in the usual form. */
  private static @Nullable UUID uuid(String id) {
    if (id.length() != 36) {
      return null;
    }
    try {
      UUID uuid = UUID.fromString(id);
      return uuid.toString().equals(id) ? uuid : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** The index of an id in the table, or the free index where it would go. */
  private int place(long itsHigh, long itsLow) {
    long mixed = (itsHigh ^ itsLow) * 0x9E3779B97F4A7C15L;
    int at = (int) (mixed >>> 32) & table.length - 1;
    while (table[at] != FREE && !(high[table[at] - 1] == itsHigh && low[table[at] - 1] == itsLow)) {
      at = at + 1 & table.length - 1;
    }
    return at;
  }

  /** Removes the id of a ring entry from the table, unless it was added again since. */
  private void forget(int old) {
    int at = place(high[old], low[old]);
    if (table[at] != old + 1) {
      return;
    }
    table[at] = FREE;
    for (int i = at + 1 & table.length - 1; table[i] != FREE; i = i + 1 & table.length - 1) {
      int moved = table[i]; // later entries may be here only because theirs was taken
      table[i] = FREE;
      table[place(high[moved - 1], low[moved - 1])] = moved;
    }
  }

  private void grow() {
    int size = high.length * 2;
    next = high.length;
    high = Arrays.copyOf(high, size);
    low = Arrays.copyOf(low, size);
    table = new int[size * 4];
    for (int i = 0; i < used; i++) {
      table[place(high[i], low[i])] = i + 1;
    }
  }
}
