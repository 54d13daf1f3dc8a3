package dev.warren.worker;

import org.jspecify.annotations.Nullable;

/**
 * A try of a step was interrupted at its {@link Retry#timeLimit(String) time limit}. Its effect may
 * have happened.
 */
public final class StepTimeoutException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with what the interrupted code has thrown. */
  public StepTimeoutException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
