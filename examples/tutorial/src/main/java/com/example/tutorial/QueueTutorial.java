package com.example.tutorial;

import dev.warren.BoundedQueue;
import dev.warren.Warren;
import java.util.Arrays;

/** Python's "Exchanging objects between processes". */
record QueueTutorial(Warren warren) {
  void f(BoundedQueue<Object> q) throws InterruptedException {
    q.put(Arrays.asList(42, null, "hello"));
  }

  void run() throws InterruptedException {
    var q = warren.queue("tutorial", 0, Object.class);
    try (var scope = warren.pool(1).scope()) {
      var p = scope.pool().applyAsync(this::f, q);
      IO.println(q.take());
      p.get();
    }
  }
}
