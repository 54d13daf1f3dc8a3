package dev.warren.cli.exit;

/** Ends a command with one line on standard error and an exit code. */
public final class CliException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int exitCode;
  private final String problem;

  /**
   * Creates the exception.
   *
   * @param exitCode one of {@link ExitCode}
   * @param message the cause and the remedy, for the user
   */
  public CliException(int exitCode, String message) {
    this(exitCode, message, "");
  }

  /** As above, with the {@code type} of the producer's problem document. */
  public CliException(int exitCode, String message, String problem) {
    super(message);
    this.exitCode = exitCode;
    this.problem = problem;
  }

  /** Returns whether the producer has answered with this problem, such as {@code queue-full}. */
  public boolean isProblem(String name) {
    return problem.endsWith(":" + name);
  }

  /** Returns the exit code. */
  public int exitCode() {
    return exitCode;
  }

  /** Ends the command with a usage error if its arguments are wrong. */
  public static void refuseIf(boolean isWrong, String message) {
    if (isWrong) {
      throw usage(message);
    }
  }

  /** Returns the exception for a wrong argument or setting. */
  public static CliException usage(String message) {
    return new CliException(ExitCode.USAGE, message);
  }

  /** Returns the exception for a command that has failed. */
  public static CliException failure(String message) {
    return new CliException(ExitCode.FAILED, message);
  }
}
