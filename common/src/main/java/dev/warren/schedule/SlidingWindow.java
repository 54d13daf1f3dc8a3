package dev.warren.schedule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A sliding window log, which keeps the cost of the starts in any window within a capacity. A token
 * bucket cannot do that, because one window may hold a full bucket and its refill. All times have
 * one unit, which the caller chooses. Not thread-safe.
 *
 * <p>Starts that are close together share an entry with the time of the last one. That bounds the
 * log, and delays a start by at most a hundredth of the window.
 */
@NullMarked
public final class SlidingWindow {

  private static final int MAX_ENTRIES = 100;

  /** The cost that has started at a time. */
  public record Entry(long at, long cost) {}

  private final long length;
  private final long capacity;
  private final Deque<Entry> log = new ArrayDeque<>();
  private long used;

  /** Creates a window that has these entries, the oldest first. */
  public SlidingWindow(long length, long capacity, List<Entry> entries) {
    this.length = length;
    this.capacity = capacity;
    entries.forEach(entry -> add(entry.at, entry.cost));
  }

  /**
   * Creates the window of a rate above 0. A count with a fraction gets a window that holds whole
   * starts: 2.5/s is 3 in 1.2 s. Below a count of 1, the caller's pacing has to add the rest.
   */
  public static SlidingWindow of(RateText rate, TimeUnit unit, List<Entry> entries) {
    double stretch = rate.wholeCount() / Math.max(1, rate.count().doubleValue());
    return new SlidingWindow(
        Math.round(unit.convert(rate.time()) * stretch), rate.wholeCount(), entries);
  }

  public long capacity() {
    return capacity;
  }

  /** Records a start. */
  public void add(long now, long cost) {
    expire(now);
    long slice = Math.max(1, length / MAX_ENTRIES);
    Entry last = log.peekLast();
    if (last != null && Math.floorDiv(now, slice) <= Math.floorDiv(last.at, slice)) {
      log.removeLast();
      log.add(new Entry(Math.max(now, last.at), last.cost + cost));
    } else {
      log.add(new Entry(now, cost));
    }
    used += cost;
  }

  /**
   * Returns how long it takes until a cost fits; 0 if it fits now. A cost above the capacity needs
   * an empty window.
   */
  public long waitFor(long now, long cost) {
    expire(now);
    long excess = used + cost - capacity;
    long wait = 0;
    for (Entry entry : log) {
      if (excess <= 0) {
        break;
      }
      excess -= entry.cost;
      wait = entry.at - now + length;
    }
    return wait;
  }

  /** Returns the entries that still count, the oldest first. */
  public List<Entry> entries(long now) {
    expire(now);
    return List.copyOf(log);
  }

  private void expire(long now) {
    while (!log.isEmpty() && now - log.getFirst().at >= length) {
      used -= log.removeFirst().cost;
    }
  }
}
