package dev.warren.it.oneprocess;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Counts the hand-offs between threads by how often the caller and Warren's threads wait. */
final class HandOffs {

  private static final int ROUNDS = 11;
  private static final int TASKS = 10;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** Leaves out the threads that wake by the clock. */
  private static final Pattern COUNTED =
      Pattern.compile("warren-(?!timer|relay|marks|admission|outbox).*");

  private HandOffs() {}

  /** Returns the mean of the median round, because races and contended locks add to some. */
  static long of(Callable<?> task) throws Exception {
    long[] sums = new long[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long[] ids = THREADS.getAllThreadIds();
      ThreadInfo[] before = THREADS.getThreadInfo(ids);
      for (int i = 0; i < TASKS; i++) {
        Objects.requireNonNull(task.call());
      }
      ThreadInfo[] after = THREADS.getThreadInfo(ids);
      for (int i = 0; i < ids.length; i++) {
        if (before[i] != null && after[i] != null) {
          sums[round] +=
              handOffs(
                  after[i].getThreadName(), after[i].getWaitedCount() - before[i].getWaitedCount());
        }
      }
    }
    Arrays.sort(sums);
    return Math.round((double) sums[ROUNDS / 2] / TASKS);
  }

  private static long handOffs(String thread, long waits) {
    if (thread.equals("warren-own-intake")) {
      return Math.min(TASKS, waits); // it also waits for further calls
    }
    return COUNTED.matcher(thread).matches() || thread.equals(Thread.currentThread().getName())
        ? waits
        : 0;
  }
}
