package dev.warren.wire.step;

import dev.warren.PayloadCodec;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.StyledValue.Style;
import dev.warren.wire.codec.ValueReader;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/** Writes and reads the values of steps and signals, as the store keeps them. Thread-safe. */
public record StepValues(WireFormat wire) {
  /**
   * Returns a value as JSON text.
   *
   * @param what names the value in an error
   * @param task the stored task that keeps the value
   * @throws EncodingException if it is no JSON, or too large
   */
  public String write(String what, @Nullable Object value, UUID task) {
    return write(what, value, task, StepRecord.MOST_BYTES);
  }

  /** As above, with another bound. */
  public String write(String what, @Nullable Object value, UUID task, int mostBytes) {
    byte[] json;
    try {
      json =
          wire.writeItem(
                  wire.payloads()
                      .encode(
                          StyledValue.of(value, Style.ZONES),
                          new PayloadCodec.Owner(task.toString(), true, null)))
              .body();
    } catch (EncodingException e) {
      throw new EncodingException(String.valueOf(e.getMessage()).replace("the item", what), e);
    }
    return small(what, json, mostBytes);
  }

  /** As {@link #write}, for JSON that is written already. */
  public static String small(String what, byte[] json) {
    return small(what, json, StepRecord.MOST_BYTES);
  }

  private static String small(String what, byte[] json, int mostBytes) {
    if (json.length > mostBytes) {
      throw new EncodingException(
          "%s has %d bytes, and may have %d; keep the data elsewhere, and pass its address"
              .formatted(what, json.length, mostBytes),
          null);
    }
    return new String(json, StandardCharsets.UTF_8);
  }

  /** Whether this process has the codecs of a value, and they work now. */
  public boolean canDecode(String json) {
    try {
      wire.payloads().decode(wire.mapper().readTree(json));
      return true;
    } catch (EncodingException e) {
      return false;
    }
  }

  /**
   * Reads a value.
   *
   * @param places where it has secrets that its sender may not have marked
   * @param secrets receives each secret
   * @throws EncodingException if it does not fit the type
   */
  public @Nullable Object read(
      String what, String json, JavaType type, JsonNode places, Consumer<JsonNode> secrets) {
    JsonNode stored = wire.mapper().readTree(json);
    JsonNode value = wire.payloads().decode(stored, secrets);
    Secrets.reveal(SecretPlaces.mark(value, places), secrets);
    try {
      return ValueReader.read(wire.mapper().readerFor(type), value);
    } catch (ValueReader.MisfitException e) {
      // The message of a constructor may quote a secret.
      String why = Secrets.isIdentical(value, stored) ? ": " + e.getMessage() : "";
      throw new EncodingException(
          "%s does not fit %s%s".formatted(what, type.toCanonical(), why), null);
    }
  }
}
