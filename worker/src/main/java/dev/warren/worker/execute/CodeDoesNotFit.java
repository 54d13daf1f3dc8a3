package dev.warren.worker.execute;

/**
 * Why a durable task is held although its code has thrown nothing. Operators see this class's name.
 */
final class CodeDoesNotFit extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CodeDoesNotFit(String message) {
    super(message);
  }
}
