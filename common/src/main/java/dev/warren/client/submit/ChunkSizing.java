package dev.warren.client.submit;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many items the next chunk of a map has, and how many chunks are on their way, from
 * what the earlier ones have measured. Not thread-safe.
 *
 * <ul>
 *   <li>Z1: A chunk runs for about the target time. A map begins with chunks of one.
 *   <li>Z2: The window grows while chunks find a slot at once, or none comes back. So it follows
 *       the number of slots, also of workers that come late, without asking for it.
 *   <li>Z3: No chunk has more than its share of the remaining items, so the slots end together. But
 *       none is cut to less than an eighth of the target time: its way would cost more than its
 *       run.
 * </ul>
 */
final class ChunkSizing {
  /** The size beyond which a chunk saves nothing, and costs memory. */
  static final int TARGET_BYTES = 256 * 1024;

  private static final int MIN_WINDOW = 4;
  private static final int MAX_WINDOW = 1_000;
  private static final int MAX_GROWTH = 8;
  private static final int MAX_DOUBLINGS_OF_PATIENCE = 5;

  private final long targetNanos;
  private final boolean isGiven;
  private final boolean isFixed;
  private int maxItems;
  private int byTime;
  private int byArguments = Integer.MAX_VALUE;
  private int byResults = Integer.MAX_VALUE;
  private int window = MIN_WINDOW;
  private int stallsWithBacklog;
  private long shortestWay = Long.MAX_VALUE; // in nanoseconds

  private ChunkSizing(Duration target, @Nullable Integer given, boolean isFixed) {
    this.targetNanos = target.toNanos();
    this.isGiven = given != null;
    this.isFixed = isFixed;
    this.maxItems = given == null ? Integer.MAX_VALUE : given;
    this.byTime = given == null ? 1 : given;
  }

  /**
   * Returns a sizing that measures.
   *
   * @param given the size that the caller has chosen, which is the first and the largest; or null
   */
  static ChunkSizing measuring(Duration target, @Nullable Integer given) {
    return new ChunkSizing(target, given, false);
  }

  /** Returns a sizing for tests that decide when tasks run: one size, and no window. */
  static ChunkSizing fixed(int size) {
    ChunkSizing sizing = new ChunkSizing(Duration.ofHours(1), size, true);
    sizing.window = Integer.MAX_VALUE;
    return sizing;
  }

  /** Returns the size of the next chunk, when so many items are known to remain. */
  int size(long remaining) {
    long share = isGiven ? remaining : Math.ceilDiv(remaining, window);
    share = Math.max(share, Math.min(remaining, byTime / MAX_GROWTH));
    int size = Math.min(Math.min(maxItems, byTime), Math.min(byArguments, byResults));
    return (int) Math.max(1, Math.min(size, share));
  }

  /** Returns how many chunks may be on their way. */
  int window() {
    return window;
  }

  /** Returns for how long a full window may be silent before it grows. */
  Duration patience() {
    return Duration.ofNanos((4 * targetNanos) << stallsWithBacklog);
  }

  /** Lets all later chunks have one item. */
  void keepApart() {
    maxItems = 1;
  }

  /** As {@link #keepApart}, unless the caller has chosen a size. */
  void keepApartUnlessGiven() {
    maxItems = isGiven ? maxItems : 1;
  }

  /** Records the size of a chunk's arguments. */
  void encoded(int items, int bytes) {
    byArguments = (int) Math.min(Integer.MAX_VALUE, 1L + (long) TARGET_BYTES * items / (bytes + 1));
  }

  /**
   * Records that no chunk of a full window has ended within the patience.
   *
   * @param hasBacklog whether tasks are known to wait for a slot, so that more would only wait too
   */
  void stalled(boolean hasBacklog) {
    stallsWithBacklog = hasBacklog ? Math.min(MAX_DOUBLINGS_OF_PATIENCE, stallsWithBacklog + 1) : 0;
    if (!hasBacklog) {
      window = Math.max(window, Math.min(MAX_WINDOW, 2 * window));
    }
  }

  /**
   * Records the end of a chunk.
   *
   * @param sent how many items it had
   * @param ran how many of them have run
   * @param runNanos how long those took
   * @param waitNanos how long the chunk was on its way beside that
   */
  void ended(int sent, int ran, long runNanos, long waitNanos) {
    if (isFixed || ran == 0) {
      return;
    }
    long fitting = targetNanos * ran / Math.max(1, runNanos);
    byTime = (int) Math.max(1, Math.min(fitting, Math.max(byTime, (long) MAX_GROWTH * ran)));
    if (ran < sent && runNanos < targetNanos) { // its results were too large for one reply
      byResults = ran;
    } else if (ran >= byResults) {
      byResults += 1 + byResults / MAX_GROWTH;
    }
    shortestWay = Math.max(0, Math.min(shortestWay, waitNanos));
    long forASlot = waitNanos - shortestWay;
    if (forASlot > 4 * targetNanos) {
      window = Math.max(MIN_WINDOW, window - 1 - window / MAX_GROWTH);
    } else if (forASlot < Math.max(runNanos, targetNanos / MAX_GROWTH) / 2) {
      window = Math.min(MAX_WINDOW, window + 1);
    }
  }
}
