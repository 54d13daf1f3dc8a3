package dev.warren.wire;

import java.util.Map;
import java.util.regex.Matcher;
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
  public static final String HEADER = "warren_items";

  private static final Pattern FORM = Pattern.compile("([0-9a-f-]{36})/([0-9]{1,9})");

  /** Returns the place in the headers of a task; null if there is none. */
  public static @Nullable ItemPlace of(Map<String, ? extends @Nullable Object> headers) {
    Matcher form = headers.get(HEADER) instanceof String text ? FORM.matcher(text) : null;
    return form != null && form.matches()
        ? new ItemPlace(form.group(1), Integer.parseInt(form.group(2)))
        : null;
  }

  /** Returns the value of the header. */
  public String text() {
    return part + "/" + first;
  }
}
