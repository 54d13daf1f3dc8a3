package dev.warren.benchmark;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** Threads that each make one call after the other. */
final class Callers {

  private static final int PACED_THREADS = 64;

  private Callers() {}

  /**
   * Makes calls for a time, and returns the nanoseconds of each.
   *
   * @param call returns its nanoseconds
   */
  static long[] run(int callers, Duration time, Callable<Long> call)
      throws InterruptedException, ExecutionException {
    long end = System.nanoTime() + time.toNanos();
    Callable<LongStream> caller =
        () -> {
          LongStream.Builder nanos = LongStream.builder();
          while (System.nanoTime() - end < 0) {
            nanos.add(call.call());
          }
          return nanos.build();
        };
    return inThreads(callers, caller);
  }

  /**
   * Makes calls at a fixed rate. Returns the nanoseconds of each from when it was due, so that a
   * stall counts for every call that it delays.
   */
  static long[] paced(int perSecond, Duration time, Callable<Long> call)
      throws InterruptedException, ExecutionException {
    long began = System.nanoTime();
    long gap = TimeUnit.SECONDS.toNanos(1) / perSecond;
    AtomicLong next = new AtomicLong();
    return inThreads(
        PACED_THREADS,
        () -> {
          LongStream.Builder nanos = LongStream.builder();
          for (long due = next.addAndGet(gap); due < time.toNanos(); due = next.addAndGet(gap)) {
            while (System.nanoTime() - began < due) {
              LockSupport.parkNanos(began + due - System.nanoTime());
            }
            call.call();
            nanos.add(System.nanoTime() - began - due);
          }
          return nanos.build();
        });
  }

  static long[] inThreads(int callers, Callable<LongStream> caller)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      LongStream all = LongStream.empty();
      for (Future<LongStream> one : threads.invokeAll(Collections.nCopies(callers, caller))) {
        all = LongStream.concat(all, one.get());
      }
      return all.toArray();
    } finally {
      threads.shutdownNow();
    }
  }
}
