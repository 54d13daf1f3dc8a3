package com.example.tutorial;

import dev.warren.Warren;
import java.util.Arrays;

/** Python's "Exchanging objects between processes". The child gets a Warren of its own. */
record QueueTutorial(Warren warren) {
  void f(String name) throws InterruptedException {
    warren.queue(name, 0, Object.class).put(Arrays.asList(42, null, "hello"));
  }

  void run() throws InterruptedException {
    var q = warren.queue("tutorial", 0, Object.class);
    try (var scope = warren.pool(1).scope()) {
      var p = scope.pool().applyAsync(this::f, q.name());
      IO.println(q.take());
      p.get();
    }
  }
}
