package dev.warren.engine.problem;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that needs an operator.
 *
 * @param name of the queue, task, limit, key, worker or schedule; else null
 * @param count how many tasks it concerns; 1 if it counts none
 * @param detail one sentence for people
 * @param since when it began, as far as this engine knows
 */
public record FoundProblem(
    Cause cause, @Nullable String name, long count, String detail, Instant since) {

  /** The arguments of the command line that help, quoted for a POSIX shell; null if none do. */
  public @Nullable String command() {
    String word = String.valueOf(name);
    String quoted =
        word.matches("[A-Za-z0-9_./:@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    return cause.command().isEmpty() ? null : cause.command().replace("%s", quoted);
  }
}
