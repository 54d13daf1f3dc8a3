package dev.warren.worker.process;

/**
 * A child ended before its task did. The message says how; {@link #lastLines} has its last output.
 */
final class ChildLostException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String lastLines;

  ChildLostException(ChildProcess.End end) {
    super(end.how());
    this.lastLines = end.lastLines();
  }

  String lastLines() {
    return lastLines;
  }
}
