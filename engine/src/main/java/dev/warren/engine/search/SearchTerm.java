package dev.warren.engine.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One term of a search, as the caller wrote it.
 *
 * @param field null for a word alone
 * @param values the parts between commas, without quotation marks and escapes
 * @param end the index behind the term
 */
record SearchTerm(boolean isNegated, @Nullable String field, List<String> values, int end) {

  private static final Pattern HEAD = Pattern.compile("(-(?=\\S))?(?:([^\\s\\h\":]++):)?");

  /** Includes the spaces of text that was copied from a web page. */
  static boolean isSpace(char sign) {
    return Character.isWhitespace(sign) || Character.isSpaceChar(sign);
  }

  /**
   * Reads the term that begins at an index, in one pass.
   *
   * @throws IllegalArgumentException if a quotation mark has no partner
   */
  static SearchTerm read(String search, int begin) {
    Matcher head = HEAD.matcher(search).region(begin, search.length());
    int at = head.lookingAt() ? head.end() : begin;
    List<String> values = new ArrayList<>();
    StringBuilder value = new StringBuilder();
    boolean isQuoted = false;
    while (at < search.length() && (isQuoted || !isSpace(search.charAt(at)))) {
      char sign = search.charAt(at++);
      if (isQuoted
          && sign == '\\'
          && (search.startsWith("\"", at) || search.startsWith("\\", at))) {
        value.append(search.charAt(at++));
      } else if (sign == '"') {
        isQuoted = !isQuoted;
      } else if (!isQuoted && "“”„".indexOf(sign) >= 0) {
        throw new IllegalArgumentException("write quotation marks as \", not as " + sign);
      } else if (sign == ',' && !isQuoted) {
        values.add(value.toString());
        value.setLength(0);
      } else {
        value.append(sign);
      }
    }
    if (isQuoted) {
      throw new IllegalArgumentException(
          "a quotation mark has no partner in '" + search.substring(begin) + "'");
    }
    values.add(value.toString());
    return new SearchTerm(head.group(1) != null, lowerCase(head.group(2)), values, at);
  }

  /** The names of labels and arguments keep their case. */
  private static @Nullable String lowerCase(@Nullable String field) {
    if (field == null) {
      return null;
    }
    int end = field.contains(".") ? field.indexOf('.') : field.length();
    return field.substring(0, end).toLowerCase(Locale.ROOT) + field.substring(end);
  }
}
