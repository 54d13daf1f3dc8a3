package com.example.tutorial;

import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.PoolScope;
import dev.warren.ProgressBar;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.worker.Task;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Maps a million items over child processes, and takes a child's items from a bounded queue. */
@NullMarked
final class MillionTutorial {

  private static final TaskRef<Long> SQUARE = TaskRef.of("square", Long.class);
  private static final TaskRef<Void> COUNT = TaskRef.of("count", Void.class);
  private static final int BOUND = 100;
  private static final int QUEUED = 10_000;

  private MillionTutorial() {}

  /** Each child creates one, with a Warren that leads to its parent. */
  static class Tasks {
    private final Warren warren;

    Tasks(Warren warren) {
      this.warren = warren;
    }

    @Task("square")
    public long square(long x) {
      return x * x;
    }

    @Task("count")
    public void count(int to) throws InterruptedException {
      try (BoundedQueue<Integer> numbers = warren.queue("numbers", BOUND, Integer.class)) {
        for (int i = 1; i <= to; i++) {
          numbers.put(i); // waits while the queue is full
        }
      }
    }
  }

  static void run(Warren warren) throws InterruptedException {
    try (BoundedQueue<Integer> numbers = warren.queue("numbers", BOUND, Integer.class);
        PoolScope children = warren.pool(2, Tasks.class).scope()) {
      List<Long> items = LongStream.range(0, 1_000_000).boxed().toList();
      List<@Nullable Long> squares =
          Objects.requireNonNull(ProgressBar.await(children.pool().mapAsync(SQUARE, items)));
      System.out.println(
          squares.size() + " squares; the last is " + squares.get(squares.size() - 1));

      AsyncResult<Void> counting = children.pool().applyAsync(COUNT, QUEUED);
      long sum = 0;
      for (int i = 0; i < QUEUED; i++) {
        sum += Objects.requireNonNull(numbers.take());
      }
      counting.get();
      System.out.println(QUEUED + " items from a child; their sum is " + sum);
    }
  }
}
