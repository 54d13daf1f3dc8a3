package dev.warren.engine.api;

import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The end of a page of a list: the id of its last entry, encoded. A cursor never expires, and
 * reveals nothing that the caller may not see.
 */
final class Cursor {

  private static final int BYTES = 16;
  private static final String SEPARATOR = " ";

  private Cursor() {}

  /**
   * A page.
   *
   * @param entries the entries of the page
   * @param next the cursor of the next page; null if this is the last one
   */
  record Page<T>(List<T> entries, @Nullable String next) {}

  /** Cuts a page from a query's rows, which are one more than a page has if there is a next one. */
  static <T> Page<T> page(List<T> found, int limit, Function<T, UUID> id) {
    return pageByText(found, limit, entry -> behind(id.apply(entry)));
  }

  /**
   * As {@link #page}, for a list that is not sorted by ids.
   *
   * @param cursor creates the cursor of an entry with {@link #of}
   */
  static <T> Page<T> pageByText(List<T> found, int limit, Function<T, String> cursor) {
    return found.size() <= limit
        ? new Page<>(found, null)
        : new Page<>(found.subList(0, limit), cursor.apply(found.get(limit - 1)));
  }

  /** The cursor of an entry whose place in the list these values determine. */
  static String of(Object... values) {
    return encoded(
        Arrays.stream(values)
            .map(String::valueOf)
            .collect(Collectors.joining(SEPARATOR))
            .getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads the values of a cursor that {@link #of} created.
   *
   * @param read converts the texts of the values, and throws a {@link RuntimeException} if they are
   *     wrong
   * @return null without a cursor
   * @throws RefusalException {@code invalid-parameter} if it is another text
   */
  static <T> @Nullable T read(@Nullable String text, Function<String[], T> read) {
    if (text == null) {
      return null;
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      String[] values = new String(bytes, StandardCharsets.UTF_8).split(SEPARATOR, -1);
      T place = read.apply(values);
      if (of((Object[]) values).equals(text)) {
        return place;
      }
    } catch (RuntimeException e) {
      // refused below, as any other text
    }
    throw invalid();
  }

  static String behind(UUID last) {
    byte[] bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(last.getMostSignificantBits())
            .putLong(last.getLeastSignificantBits())
            .array();
    return encoded(bytes);
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /**
   * The id in a cursor; null without a cursor.
   *
   * @throws RefusalException {@code invalid-parameter} if {@link #behind} did not create it
   */
  static @Nullable UUID read(@Nullable String text) {
    UUID id = idIn(text);
    if (id == null && text != null) {
      throw invalid();
    }
    return id;
  }

  /** The id in a cursor that {@link #behind} created; null for any other text, and without one. */
  static @Nullable UUID idIn(@Nullable String text) {
    if (text == null) {
      return null;
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      if (bytes.length == BYTES) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        UUID id = new UUID(buffer.getLong(), buffer.getLong());
        if (behind(id).equals(text)) { // the decoder also accepts padding and stray bits
          return id;
        }
      }
    } catch (IllegalArgumentException e) {
      // not even Base64
    }
    return null;
  }

  private static RefusalException invalid() {
    return new RefusalException(
            Refusal.INVALID_PARAMETER, "a cursor is what an earlier page gave as 'next'")
        .with("parameter", "cursor");
  }
}
