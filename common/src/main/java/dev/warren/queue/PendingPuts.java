package dev.warren.queue;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Publishes many items without waiting for each confirm. It sends at once only as many as the queue
 * has room for, because the broker might reject one item and accept the next.
 */
final class PendingPuts {
  private static final int MAX_AT_ONCE = 1_000;
  private static final int MAX_BYTES_AT_ONCE = 8 << 20;

  private PendingPuts() {}

  /**
   * Puts all items, and waits for room without a limit.
   *
   * @param room asks the broker how many items fit now
   */
  static <T> void run(Iterator<T> items, IntSupplier room, Function<T, PendingPut> putting)
      throws InterruptedException {
    while (items.hasNext()) {
      int count = Math.max(1, Math.min(MAX_AT_ONCE, room.getAsInt()));
      List<PendingPut> sent = new ArrayList<>();
      try {
        for (int bytes = 0; sent.size() < count && bytes < MAX_BYTES_AT_ONCE && items.hasNext(); ) {
          PendingPut put = putting.apply(items.next());
          put.begin();
          sent.add(put);
          bytes += put.bytes();
        }
      } catch (RuntimeException e) { // the items before it are put all the same
        finish(sent);
        throw e;
      }
      finish(sent);
    }
  }

  private static void finish(List<PendingPut> sent) throws InterruptedException {
    for (PendingPut put : sent) {
      put.run();
    }
  }
}
