package dev.warren.wire.celery;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects the workers for a command by a pattern of their names, like kombu's matchers. {@code
 * glob} is Python's {@code fnmatch}. {@code pcre} is a regular expression that must match the
 * beginning of the name.
 *
 * @param pattern the pattern
 * @param matcher {@code glob} or {@code pcre}; anything else matches no worker
 */
public record NamePattern(String pattern, String matcher) {

  /** Kombu's default. */
  static final String GLOB = "glob";

  private static final int LONGEST = 1_000;

  /** Limits the cost of a match: anybody can send a pattern whose match would take years. */
  private static final int MOST_LOOKS = 100_000;

  /**
   * Returns whether a name matches. An invalid pattern, or one that takes too long, matches no
   * name.
   */
  public boolean matches(String name) {
    if (pattern.length() > LONGEST) {
      return false;
    }
    try {
      CharSequence counted = new CountedReads(name, new int[1]);
      return switch (matcher) {
        case GLOB ->
            Pattern.compile(expression(pattern), Pattern.DOTALL).matcher(counted).matches();
        case "pcre" -> Pattern.compile(pattern).matcher(counted).lookingAt();
        default -> false;
      };
    } catch (PatternSyntaxException | TooLongException | StackOverflowError e) {
      return false;
    }
  }

  /** Translates a pattern like Python's {@code fnmatch.translate}. */
  private static String expression(String glob) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < glob.length(); i++) {
      char c = glob.charAt(i);
      int end = c == '[' ? endOfSet(glob, i) : -1;
      if (c == '*') {
        out.append(".*");
      } else if (c == '?') {
        out.append('.');
      } else if (end > 0) {
        out.append(set(glob.substring(i + 1, end)));
        i = end;
      } else {
        out.append(Pattern.quote(String.valueOf(c)));
      }
    }
    return out.toString();
  }

  /** Finds the end of a set. A bracket at the start of the set is one of its characters. */
  private static int endOfSet(String glob, int begin) {
    int first = begin + 1;
    if (first < glob.length() && glob.charAt(first) == '!') {
      first++;
    }
    return glob.indexOf(']', first + 1);
  }

  private static String set(String inside) {
    boolean isNegated = inside.startsWith("!");
    String characters = isNegated ? inside.substring(1) : inside;
    return (isNegated ? "[^" : "[") + characters.replaceAll("[\\\\\\[\\]^&]", "\\\\$0") + "]";
  }

  private static final class TooLongException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** The name, which allows a limited number of accesses to its characters. */
  private record CountedReads(String text, int[] count) implements CharSequence {
    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (++count[0] > MOST_LOOKS) {
        throw new TooLongException();
      }
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return new CountedReads(text.substring(start, end), count);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
