package dev.warren.worker.job;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Counts the bytes of the outcomes that wait for the store or the broker. Slots make results faster
 * than either writes them, so no task begins while too many wait. The heap then holds at most the
 * bound, and one more outcome for each running task. Thread-safe.
 */
public final class UnwrittenBytes {

  static final long MAX = 16L * 1024 * 1024;

  private static final long POLL_MILLIS = 100;

  private final AtomicLong bytes = new AtomicLong();

  /**
   * Counts an outcome until its write has ended, in whatever way. Never blocks.
   *
   * @return completes once it no longer counts
   */
  public CompletableFuture<?> add(long size, CompletableFuture<?> write) {
    bytes.addAndGet(size);
    return write.whenComplete((done, failure) -> {
      if (bytes.getAndAdd(-size) > MAX) {
        wakeSlots();
      }
    });
  }

  private synchronized void wakeSlots() {
    notifyAll();
  }

  public boolean isFull() {
    return bytes.get() > MAX;
  }

  /** Blocks while too many bytes wait, unless the caller has no more reason to. */
  public void awaitRoom(BooleanSupplier isPointless) {
    if (!isFull()) {
      return;
    }
    synchronized (this) {
      try {
        while (isFull() && !isPointless.getAsBoolean()) {
          wait(POLL_MILLIS);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
