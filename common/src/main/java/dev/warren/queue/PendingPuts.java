package dev.warren.queue;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Publishes many items to a queue without a bound, and does not wait for each confirm. Once an item
 * has failed, no later one is sent before it is in the queue.
 */
final class PendingPuts {
  private static final int MAX_AT_ONCE = 1_000;
  private static final int MAX_BYTES_AT_ONCE = 8 << 20;

  private PendingPuts() {}

  /** Puts all items in their order. */
  static <T> void run(Iterator<T> items, Function<T, PendingPut> putting)
      throws InterruptedException {
    while (items.hasNext()) {
      List<PendingPut> sent = new ArrayList<>();
      AtomicBoolean hasFailed = new AtomicBoolean();
      try {
        for (int bytes = 0;
            sent.size() < MAX_AT_ONCE && bytes < MAX_BYTES_AT_ONCE && items.hasNext(); ) {
          PendingPut put = putting.apply(items.next());
          sent.add(put);
          bytes += put.bytes();
          if (hasFailed.get()) {
            break; // finish publishes it after those before it
          }
          put.begin(() -> hasFailed.set(true));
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
