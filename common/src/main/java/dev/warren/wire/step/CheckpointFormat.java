package dev.warren.wire.step;

import dev.warren.wire.codec.Secrets;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;

/**
 * The steps in which a stored chunk saves the outcomes of items that are not in its reply.
 *
 * <p>One step is the index, and is written last. It has an entry for each item, by its place in the
 * part: an object with the value or the error, or else the hash and the count of the steps that
 * hold this object in pieces. A number counts the retries of an item that has no outcome yet.
 */
@NullMarked
public final class CheckpointFormat {
  /** The name of the index. */
  public static final String INDEX = "warren.items";

  private CheckpointFormat() {}

  /**
   * Returns the name of a piece. The hash keeps a run that is lost midway from changing the pieces
   * of an earlier index.
   */
  public static String pieceName(int place, int hash, int piece) {
    return INDEX + "." + place + "." + Integer.toHexString(hash) + "." + piece;
  }

  /**
   * Returns an entry of the index, or the object that its pieces hold.
   *
   * @param steps returns the JSON text of a step
   */
  public static JsonNode load(
      int place, JsonNode entry, UnaryOperator<String> steps, Function<String, JsonNode> parser) {
    if (!entry.isArray()) {
      return entry;
    }
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    for (int piece = 0; piece < entry.path(1).asInt(); piece++) {
      JsonNode marked = parser.apply(steps.apply(pieceName(place, entry.path(0).asInt(), piece)));
      json.writeBytes(Base64.getDecoder().decode(Secrets.reveal(marked).asString()));
    }
    return parser.apply(json.toString(StandardCharsets.UTF_8));
  }
}
