package com.example.slow;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Component;

/** Stands in for a remote service, which does not tell how many calls it takes at a time. */
@NullMarked
@Component
class Provider {
  static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final Semaphore capacity = new Semaphore(20);
  private final AtomicInteger refusals = new AtomicInteger();

  /** Returns a summary after one to three seconds, or at once nothing in place of an HTTP 429. */
  Optional<String> summarize(int tokens) throws InterruptedException {
    if (!capacity.tryAcquire()) {
      refusals.incrementAndGet();
      return Optional.empty();
    }
    try {
      Thread.sleep(ThreadLocalRandom.current().nextLong(1000, 3000));
      return Optional.of("a summary of " + tokens + " tokens");
    } finally {
      capacity.release();
    }
  }

  int refusals() {
    return refusals.get();
  }
}
