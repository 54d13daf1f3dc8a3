package com.example.tutorial;

import static java.util.Objects.requireNonNull;

import dev.warren.BoundedQueue;
import dev.warren.ProgressBar;
import dev.warren.Warren;
import java.util.stream.LongStream;

/** Maps a million items over child processes, and takes a child's items from a bounded queue. */
record MillionTutorial(Warren warren) {
  long square(long x) {
    return x * x;
  }

  void count(BoundedQueue<Integer> numbers, int to) throws InterruptedException {
    for (int i = 1; i <= to; i++) {
      numbers.put(i); // waits while the queue is full
    }
  }

  void run() throws InterruptedException {
    var pool = warren.pool(2);
    var map = pool.mapAsync(this::square, LongStream.range(0, 1_000_000));
    var squares = requireNonNull(ProgressBar.await(map));
    IO.println(squares.size() + " squares; the last is " + squares.getLast());

    var numbers = warren.queue("numbers", 100, Integer.class);
    var counting = pool.applyAsync(this::count, numbers, 10_000);
    long sum = 0;
    for (int i = 0; i < 10_000; i++) {
      sum += requireNonNull(numbers.take());
    }
    counting.get();
    IO.println("10000 items from a child; their sum is " + sum);
  }
}
