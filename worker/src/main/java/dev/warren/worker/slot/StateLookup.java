package dev.warren.worker.slot;

import dev.warren.rabbit.connection.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Asks for the state of a redelivered task. After a lookup has failed, it asks nothing for a while,
 * so that a backlog drains without an engine, too. Thread-safe.
 */
final class StateLookup {

  private final Duration timeout;
  private final Duration pause;
  private volatile Deadline paused = Deadline.in(Duration.ZERO); // written when a lookup fails

  StateLookup(Duration timeout, Duration pause) {
    this.timeout = timeout;
    this.pause = pause;
  }

  /**
   * Never blocks. The future completes within the timeout, with false if no engine has answered.
   */
  CompletableFuture<Boolean> ask(Supplier<CompletableFuture<Boolean>> lookup) {
    if (!paused.hasPassed()) {
      return CompletableFuture.completedFuture(false);
    }
    return lookup
        .get()
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            failure -> {
              paused = Deadline.in(pause);
              return false;
            });
  }
}
