package dev.warren.worker.outcome;

/** A task's arguments do not fit its parameters; the message names the argument. */
public final class TaskArgumentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TaskArgumentException(String message) {
    super(message, null, false, false); // the trace would only show the binder
  }
}
