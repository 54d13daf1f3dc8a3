package dev.warren.worker.execute;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskError;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;

/**
 * A task has not run, because a codec cannot decode one of its arguments. No task can throw this,
 * so the rules for retries do not apply.
 */
final class UndecodableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean mayPass;

  UndecodableException(EncodingException cause) {
    super(cause.getMessage(), cause);
    this.mayPass = Payloads.mayPass(cause);
  }

  /** The task waits while a service is away. Otherwise it fails. */
  Outcome outcome() {
    Failure failure = new Failure(TaskError.NOT_DECODABLE, String.valueOf(getMessage()));
    return mayPass ? new Outcome.NotStarted(failure) : new Outcome.GaveUp(failure);
  }
}
