package dev.warren.worker.step;

/** Why Warren itself holds a durable task. Operators see this class's name. */
public final class CodeDoesNotFit extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CodeDoesNotFit(String message) {
    super(message);
  }
}
