package dev.warren.client.stored;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.time.Deadline;
import dev.warren.transport.LocalEngine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Hands new tasks to the only engine that this client can reach, which is in its JVM. Thread-safe.
 * An entry completes with its commit, or after {@link #TIMEOUT}; the engine then goes on trying.
 */
record LocalSender(LocalEngineLine line) implements EngineLine.Sender {

  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  @Override
  public void requireRoom() {
    IntakeSender.requireRoom(line.door().forClients().room());
  }

  @Override
  public long room() {
    LocalEngine engine = line.onlyEngine();
    return engine == null ? Long.MAX_VALUE : engine.room();
  }

  @Override
  public CompletableFuture<Void> send(
      Intake.Entry entry, IntakeSender.Origin origin, boolean mayBlock) {
    try {
      return origin == IntakeSender.Origin.CALLER ? sendAwaited(entry, mayBlock) : send(entry);
    } catch (WarrenException noEngine) {
      return CompletableFuture.failedFuture(noEngine);
    }
  }

  private CompletableFuture<Void> send(Intake.Entry entry) {
    CompletableFuture<Void> sent = handOver(entry, false, new CompletableFuture<>());
    line.after(TIMEOUT, sent, () -> sent.completeExceptionally(uncommitted(entry, obstacle())));
    return sent;
  }

  /**
   * As {@link #send}, for a caller that waits with {@code get()}. That keeps the time, so a backlog
   * needs no timer for each entry.
   */
  private CompletableFuture<Void> sendAwaited(Intake.Entry entry, boolean mayBlock) {
    Deadline end = Deadline.in(TIMEOUT);
    return handOver(
        entry,
        mayBlock,
        new CompletableFuture<>() {
          @Override
          public Void get() throws InterruptedException, ExecutionException {
            try {
              return super.get(end.leftNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
              completeExceptionally(uncommitted(entry, obstacle()));
              return super.get();
            }
          }
        });
  }

  private CompletableFuture<Void> handOver(
      Intake.Entry entry, boolean mayBlock, CompletableFuture<Void> sent) {
    var _ =
        line.door()
            .forClients()
            .accept(List.of(entry.call()), mayBlock)
            .whenComplete((refusals, failure) -> {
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
    return sent;
  }

  private String obstacle() {
    return room() <= 0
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
