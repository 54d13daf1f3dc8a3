package dev.warren.cli.monitor;

/**
 * The result of a check.
 *
 * @param what one fact
 * @param remedy what to do; empty if nothing is wrong
 */
public record Finding(Level level, String what, String remedy) {

  /** How bad a finding is. */
  public enum Level {
    /** All is well. */
    OK,
    /** Tasks still run, but an operator should check. */
    WARN,
    /** Some tasks do not run. */
    FAIL
  }

  @Override
  public String toString() {
    return "%-4s  %s%s".formatted(level, what, remedy.isEmpty() ? "" : ". " + remedy);
  }
}
