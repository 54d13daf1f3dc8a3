package dev.warren.worker.step;

/** Unwinds a run. It is an error, so that {@code catch (Exception e)} lets it pass. */
public final class Unwinding extends Error {
  private static final long serialVersionUID = 1L;

  public Unwinding() {
    super(
        "this run of a durable task ends here; let this error leave the task", null, false, false);
  }
}
