package dev.warren.wire.step;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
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
  private static final Pattern LATER =
      Pattern.compile("(?s)(.*) \\(try ([2-9]|[1-9][0-9]{1,8})\\)");

  /** A first try has no suffix, so this one marks a name whose numbering is the code's own. */
  public static final String FIRST = " (try 1)";

  /** Reads a name whose suffix is not the code's own. If it may be, see {@link #among}. */
  public static ChildTry of(String recorded) {
    Matcher later = LATER.matcher(recorded);
    return later.matches()
        ? new ChildTry(later.group(1), Integer.parseInt(later.group(2)))
        : new ChildTry(recorded, 1);
  }

  /**
   * Returns a reader for the names of one task's steps, for use without its code. Warren numbers
   * only children, from their second try. So any other numbering is the code's own.
   */
  public static Function<String, ChildTry> among(Collection<StepRecord> steps) {
    Set<String> own = new HashSet<>();
    for (StepRecord step : steps) {
      String name = of(step.name()).step;
      if (name.endsWith(FIRST)) {
        own.add(name.substring(0, name.length() - FIRST.length()));
      } else if (step.kind() != StepRecord.Kind.CHILD && step.kind() != StepRecord.Kind.ATTEMPT) {
        own.add(name);
      }
    }
    return name -> own.contains(of(name).step) ? new ChildTry(name, 1) : of(name);
  }

  /** Returns the name in the code, for a numbered one that is recorded with {@link #FIRST}. */
  public static String unescaped(String recorded) {
    if (!recorded.endsWith(FIRST)) {
      return recorded;
    }
    String name = recorded.substring(0, recorded.length() - FIRST.length());
    return of(name).number > 1 ? name : recorded;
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
