package dev.warren.wire.codec;

import java.util.regex.Pattern;

/**
 * Cleans foreign text, for instance from a message, the broker or a process, for a log line or a
 * header. Every log line with foreign text uses this class.
 */
public final class OneLine {

  private static final int LONGEST = 500;

  /**
   * Characters that fake another line, control a terminal, or change the order of the displayed
   * text. These are control characters except the tab, line separators, unpaired surrogates and
   * bidirectional marks.
   */
  private static final Pattern HARMFUL =
      Pattern.compile(
          "[[\\p{Cc}&&[^\\t]]\\p{Cs}\\p{Zl}\\p{Zp}"
              + "\\x{061C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private OneLine() {}

  /** Returns the text without harmful characters, cut to a maximum length. */
  public static String of(String text) {
    return clean(text.length() <= LONGEST ? text : text.substring(0, LONGEST));
  }

  /** Returns the text without harmful characters, in full length. */
  public static String clean(String text) {
    return isPrintableAscii(text) ? text : HARMFUL.matcher(text).replaceAll("?");
  }

  static boolean isClean(String text) {
    return isPrintableAscii(text) || !HARMFUL.matcher(text).find();
  }

  /** Spares most text the pattern, which is slow enough to hold up a child that prints a lot. */
  private static boolean isPrintableAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~') {
        return false;
      }
    }
    return true;
  }
}
