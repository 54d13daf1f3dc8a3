package dev.warren.engine.result;

import dev.warren.WarrenException;

/** The limit of watchers ({@code warren.producer.max-waiters}) is reached. */
public final class TooManyWaitersException extends WarrenException {
  private static final long serialVersionUID = 1L;

  TooManyWaitersException(int waiting) {
    super(
        "%d calls wait for results, which is the limit (warren.producer.max-waiters)"
            .formatted(waiting));
  }
}
