package dev.warren.wire;

import dev.warren.wire.celery.CustomHeaders;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where the items of a message are in a part of a stored group. The rest of a part is sent again
 * under a new id, but each item keeps this place.
 *
 * @param part the id of the part in the store
 * @param first the number of the part's items before the first one of the message
 */
public record ItemPlace(String part, int first) {

  /** The header, with the id, a slash, and the number. */
  public static final String HEADER = CustomHeaders.ITEM_PLACE;

  private static final Pattern FORM = Pattern.compile("([0-9a-f-]{36})/([0-9]{1,9})");

  /** Returns the place in the headers of a task; null if there is none. */
  public static @Nullable ItemPlace of(Map<String, ? extends @Nullable Object> headers) {
    return TaskHeaders.pair(
        headers.get(HEADER), FORM, (part, first) -> new ItemPlace(part, Integer.parseInt(first)));
  }

  /** Returns the value of the header. */
  public String text() {
    return part + "/" + first;
  }
}
