package dev.warren.wire;

import dev.warren.wire.RefusalException.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state that a caller expects to change.
 *
 * @param ifMatch entity tags, or {@code *}, of which one must match; null for no such condition
 * @param ifNoneMatch the same, of which none may match
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#preconditions">RFC 9110: Preconditions</a>
 */
public record Precondition(@Nullable String ifMatch, @Nullable String ifNoneMatch) {

  public static final Precondition NONE = new Precondition(null, null);

  /**
   * Checks the present state. Call it under the lock of the change.
   *
   * @param kind what is changed, such as {@code schedule}
   * @param tag its entity tag; null if it does not exist
   * @throws RefusalException {@code precondition-failed}
   */
  public void require(String kind, @Nullable String tag) {
    if (ifMatch != null && !matches(ifMatch, tag)) {
      throw refusal(
          kind, tag == null ? "does not exist" : "was changed; read it again before you change it");
    }
    if (ifNoneMatch != null && matches(ifNoneMatch, tag)) {
      throw refusal(kind, "exists already; choose another name, or replace it with If-Match");
    }
  }

  /** Returns an entity tag that changes with any of these values, by their texts. */
  public static String tagOf(@Nullable Object... state) {
    byte[] text = Arrays.toString(state).getBytes(StandardCharsets.UTF_8);
    return "\"" + UUID.nameUUIDFromBytes(text) + "\"";
  }

  private static boolean matches(String tags, @Nullable String tag) {
    return tag != null
        && Arrays.stream(tags.split(","))
            .map(String::strip)
            .anyMatch(one -> one.equals("*") || one.equals(tag));
  }

  private static RefusalException refusal(String kind, String state) {
    return new RefusalException(Refusal.PRECONDITION_FAILED, "the " + kind + " " + state);
  }
}
