package dev.warren.cli.output;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Keeps what users wrote from acting as a command in a terminal or a spreadsheet. */
public final class SafeText {

  /** Control characters, and those that break a line or change the direction of writing. */
  private static final String STEERING =
      "\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069";

  private static final Pattern IN_A_LINE = Pattern.compile("[" + STEERING + "]");
  private static final Pattern IN_LINES = Pattern.compile("[" + STEERING + "&&[^\\n\\t]]");
  private static final Pattern IN_JSON = Pattern.compile("[" + STEERING + "&&[^\\n\\r\\t]]");

  /** In many countries a spreadsheet begins a cell after a semicolon, and disregards the quotes. */
  private static final Pattern FORMULA =
      Pattern.compile("(?:^|[;\\t\\n])(?=[ \"]*[=+\\-@\\uff1d\\uff0b\\uff0d\\uff20])");

  private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

  private SafeText() {}

  /** Returns a text for one line of a terminal, with {@code ?} for each steering character. */
  public static String line(String text) {
    return IN_A_LINE.matcher(text).replaceAll("?");
  }

  /** As {@link #line}, but keeps line breaks and tabs. */
  public static String lines(String text) {
    return IN_LINES.matcher(text.replace("\r\n", "\n")).replaceAll("?");
  }

  /** Returns JSON with the same value, in which steering characters are escaped. */
  static String json(String json) {
    return IN_JSON
        .matcher(json)
        .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
  }

  /** Returns a cell of CSV. An apostrophe precedes what a spreadsheet would take for a formula. */
  static String cell(String text) {
    if (NUMBER.matcher(text).matches()) {
      return text;
    }
    String value = FORMULA.matcher(lines(text)).replaceAll("$0'");
    boolean isPlain = value.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n');
    return isPlain ? value : '"' + value.replace("\"", "\"\"") + '"';
  }
}
