package dev.warren.worker.outcome;

/** A task's result would change in JSON. The task has had its effect, so it is never retried. */
public final class ResultNotEncodable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ResultNotEncodable(String message) {
    super(message, null, false, false); // the trace would only show the check
  }
}
