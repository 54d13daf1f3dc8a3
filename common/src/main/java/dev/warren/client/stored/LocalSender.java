package dev.warren.client.stored;

import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.rabbit.LocalEngine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Hands new tasks to the only engine that this client can reach, which is in its JVM. Thread-safe.
 * An entry completes with its commit, or after {@link #TIMEOUT}; the engine then goes on trying.
 */
record LocalSender(EngineLine line, LocalEngine engine) {

  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  /**
   * Sends an entry. The future fails with a {@link TaskRefusedException} if the engine refuses.
   *
   * @param mayBlock whether this thread may do the insert
   */
  CompletableFuture<Void> send(Intake.Entry entry, boolean mayBlock) {
    CompletableFuture<Void> sent = new CompletableFuture<>();
    var unused =
        engine
            .accept(List.of(entry.call()), mayBlock)
            .whenComplete(
                (refusals, failure) -> {
                  if (failure instanceof OutcomeUnknownException) {
                    sent.completeExceptionally(uncommitted(entry, "the engine stops"));
                  } else if (failure != null) {
                    sent.completeExceptionally(
                        new EngineUnavailableException(
                            "the engine stops or is overloaded, and nothing was added: "
                                + failure.getMessage()));
                  } else if (refusals.get(0).isPresent()) {
                    sent.completeExceptionally(
                        new TaskRefusedException(entry.id().toString(), refusals.get(0).get()));
                  } else {
                    sent.complete(null);
                  }
                });
    if (!sent.isDone()) {
      line.after(TIMEOUT, sent, () -> sent.completeExceptionally(uncommitted(entry, obstacle())));
    }
    return sent;
  }

  private String obstacle() {
    return engine.room() <= 0
        ? "the store has as many unfinished tasks as warren.producer.max-tasks allows"
        : "the database does not answer";
  }

  private static OutcomeUnknownException uncommitted(Intake.Entry entry, String why) {
    return new OutcomeUnknownException(
        entry.id().toString(),
        new OutcomeUnknownException(
            "the engine has not committed it", "", new EngineUnavailableException(why)));
  }
}
