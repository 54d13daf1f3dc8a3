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
 * @param limit the limit that a key's problem is under; else empty
 */
public record FoundProblem(
    Cause cause, @Nullable String name, long count, String detail, Instant since, String limit) {

  public FoundProblem(
      Cause cause, @Nullable String name, long count, String detail, Instant since) {
    this(cause, name, count, detail, since, "");
  }

  /** A number with the words that fit it: "1 task waits", "2 tasks wait". */
  static String counted(long number, String one, String many) {
    return number + " " + (number == 1 ? one : many);
  }

  static String waiting(long tasks) {
    return counted(tasks, "task waits", "tasks wait");
  }

  FoundProblem since(Instant earlier) {
    return new FoundProblem(cause, name, count, detail, earlier, limit);
  }

  /** The arguments of the command line that help, quoted for a POSIX shell; null if none do. */
  public @Nullable String command() {
    String word = String.valueOf(name);
    String quoted =
        word.matches("[A-Za-z0-9_./:@%+,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    return cause.command().isEmpty()
        ? null
        : cause.command().replace("%l", limit).replace("%s", quoted);
  }
}
