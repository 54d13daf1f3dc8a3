package dev.warren.wire.step;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One start of a child. If its failure holds the parent, the resume starts it again as another
 * step.
 *
 * @param step the name that the code gives it
 * @param number from 1
 */
@NullMarked
public record ChildTry(String step, int number) {
  private static final Pattern LATER = Pattern.compile("(?s)(.*) \\(try ([0-9]{1,9})\\)");

  /** Reads the name of a recorded step. */
  public static ChildTry of(String recorded) {
    Matcher later = LATER.matcher(recorded);
    return later.matches()
        ? new ChildTry(later.group(1), Integer.parseInt(later.group(2)))
        : new ChildTry(recorded, 1);
  }

  /** The name under which it is recorded. */
  public String name() {
    return number == 1 ? step : step + " (try " + number + ")";
  }

  /** Returns the names of all tries up to this one. */
  public Stream<String> namesSoFar() {
    return IntStream.rangeClosed(1, number).mapToObj(one -> new ChildTry(step, one).name());
  }

  public ChildTry next() {
    return new ChildTry(step, number + 1);
  }

  public ChildTry previous() {
    return new ChildTry(step, number - 1);
  }
}
