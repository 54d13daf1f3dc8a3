package dev.warren.worker.slot;

import dev.warren.client.stored.StepClient;
import dev.warren.rabbit.connection.Deadline;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the state of a redelivered task. After a lookup has failed, it asks nothing for a while,
 * so that a backlog drains without an engine, too. Thread-safe.
 */
final class StateLookup {

  private final StepClient engine;
  private final Duration timeout;
  private final Duration pause;
  private volatile Deadline paused = Deadline.in(Duration.ZERO); // written when a lookup fails

  StateLookup(StepClient engine, Duration timeout, Duration pause) {
    this.engine = engine;
    this.timeout = timeout;
    this.pause = pause;
  }

  /** Never blocks. The future completes within the timeout, with "" if no engine has answered. */
  CompletableFuture<String> ask(@Nullable String intake, UUID task) {
    if (!paused.hasPassed()) {
      return CompletableFuture.completedFuture("");
    }
    return engine
        .stateOf(intake, task)
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            failure -> {
              paused = Deadline.in(pause);
              return "";
            });
  }
}
