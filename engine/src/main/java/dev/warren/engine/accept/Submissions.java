package dev.warren.engine.accept;

import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NotAcceptedException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts tasks. Thread-safe; no method blocks. */
public interface Submissions {

  /**
   * Submits a task. The future completes once the task is stored, and the broker has confirmed it
   * or has not answered in time.
   *
   * @param created receives the new task's id before the task can run. It must not block. If it
   *     throws, the task is not accepted. A repeated request has another id in the end
   * @return the accepted task. Fails with {@link NotAcceptedException}, {@code
   *     BrokerUnavailableException}, {@code EncodingException} or a certain {@code
   *     StoreUnavailableException} if the task will not run, and with {@link
   *     OutcomeUnknownException} if that is unknown
   */
  CompletableFuture<Submitted> submit(
      NewTask task, @Nullable Idempotency idempotency, Consumer<UUID> created);

  /** Whether an earlier request had this key. */
  default CompletableFuture<Boolean> knows(Idempotency request) {
    return CompletableFuture.completedFuture(false);
  }
}
