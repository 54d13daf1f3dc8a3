package dev.warren.worker.execute;

/** This worker has no task of that name, or cannot read all of the call. Another one may. */
public final class UnknownTaskException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnknownTaskException(String message) {
    super(message, null, false, false);
  }
}
