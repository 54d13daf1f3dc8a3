package dev.warren.wire.codec;

import java.util.function.IntConsumer;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.UTF8StreamJsonParser;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;

/**
 * Jackson's parser for a whole body in UTF-8, with a shortcut for the integers of a map's chunk. A
 * token for each of them would cost more than a small task. Not thread-safe.
 */
final class IntegerRunParser extends UTF8StreamJsonParser {

  /** Every number with so many digits fits an {@code int}. */
  private static final int MOST_DIGITS = 9;

  IntegerRunParser(
      ObjectReadContext context,
      IOContext io,
      int streamFeatures,
      int formatFeatures,
      ByteQuadsCanonicalizer names,
      byte[] body) {
    super(context, io, streamFeatures, formatFeatures, null, names, body, 0, body.length, 0, false);
  }

  /**
   * Reads the small integers that follow the current number in its array, while commas enclose
   * them. Jackson reads everything else, including the last element, and reports all errors.
   */
  void readRun(IntConsumer each) {
    byte[] text = _inputBuffer;
    int last = _inputEnd - ", -,".length() - MOST_DIGITS;
    int comma = _inputPtr;
    while (comma <= last && text[comma] == ',') {
      int at = text[comma + 1] == ' ' ? comma + 2 : comma + 1; // Python writes a space
      boolean isNegative = text[at] == '-';
      int first = isNegative ? ++at : at;
      int value = 0;
      for (; at - first < MOST_DIGITS && text[at] >= '0' && text[at] <= '9'; at++) {
        value = 10 * value + text[at] - '0';
      }
      boolean hasLeadingZero = text[first] == '0' && at - first > 1;
      if (at == first || hasLeadingZero || text[at] != ',') {
        break;
      }
      each.accept(isNegative ? -value : value);
      comma = at;
    }
    _inputPtr = comma;
  }
}
