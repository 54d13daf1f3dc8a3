package com.example.tutorial;

import dev.warren.Warren;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Python's "Using a pool of workers", beside it in {@code pool_tutorial.py}. */
final class PoolTutorial {
  int f(int x) {
    return x * x;
  }

  long getpid() {
    return ProcessHandle.current().pid();
  }

  void sleep(int seconds) throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(seconds));
  }

  void run(Warren warren) throws Exception {
    try (var scope = warren.pool(4).scope()) {
      var pool = scope.pool();
      IO.println(pool.map(this::f, IntStream.range(0, 10)));
      pool.imapUnordered(this::f, IntStream.range(0, 10)).forEachRemaining(IO::println);
      IO.println(pool.applyAsync(this::f, 20).get(Duration.ofSeconds(10)));
      IO.println(pool.applyAsync(this::getpid).get(Duration.ofSeconds(10)));

      var several = IntStream.range(0, 4).mapToObj(_ -> pool.applyAsync(this::getpid)).toList();
      IO.println(several.stream().map(res -> res.toCompletableFuture().join()).toList());

      try {
        pool.applyAsync(this::sleep, 10).get(Duration.ofSeconds(1));
      } catch (TimeoutException _) {
        IO.println("We lacked patience and got a TimeoutError");
      }
      IO.println("For the moment, the pool remains available");
    }
    IO.println("Now the pool is closed and no longer available");
  }
}
