package dev.warren.benchmark;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** Threads that each make one call after the other. */
final class Callers {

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
