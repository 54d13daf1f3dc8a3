package dev.warren.wire;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The bounds of a stored task's name and options. A client checks them before it sends a call, and
 * an engine at each door.
 */
public final class OptionRules {
  /** Seconds: the furthest start, expiry or window. */
  public static final long YEAR = 366 * 86_400;

  /** Seconds: the longest time limit. */
  public static final long WEEK = 7 * 86_400;

  public static final int MOST_RETRIES = 100;
  public static final int MOST_WEIGHT = 1000;
  public static final int MOST_LABELS = 10;
  public static final int LONGEST_HEADERS = 8192;
  public static final int LONGEST_FOLLOW_UP = 16_384;

  public static final String NAME = "[A-Za-z_][\\w.\\-]{0,254}";
  public static final String NAME_RULE =
      "must be a name of 1 to 255 letters, digits, '_', '.', '-' that begins with a letter or '_'";

  public static final Pattern LABEL = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
  public static final String LABEL_RULE =
      "must have names of 1 to 64 letters, digits, '_', '.' and '-'";

  /** A key, or the value of a label. */
  public static final Pattern TEXT =
      Pattern.compile("[^\\p{Cc}\\p{Cs}]{1," + Turn.LONGEST_KEY + "}");

  public static final String TEXT_RULE =
      "must be a string of 1 to "
          + Turn.LONGEST_KEY
          + " characters, none of them a control character";

  private OptionRules() {}

  /** Whether a time can be the window of a unique key, or a time of a debounce. */
  public static boolean isWindow(Duration time) {
    return time.compareTo(Duration.ofSeconds(YEAR)) <= 0
        && time.compareTo(Duration.ofMillis(1)) >= 0;
  }
}
