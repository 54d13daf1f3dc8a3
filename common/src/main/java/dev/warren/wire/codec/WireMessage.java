package dev.warren.wire.codec;

import dev.warren.wire.WireFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message in the broker's terms, without the types of a broker client. {@link WireFormat} creates
 * and reads it. The body is not copied: do not modify it.
 *
 * @param headers application headers: strings, numbers, booleans, lists, maps and nulls
 * @param priority 0 to 255; in a queue with priorities, messages with a higher priority go first.
 *     Null counts as 0
 */
public record WireMessage(
    @Nullable String contentType,
    @Nullable String contentEncoding,
    @Nullable String correlationId,
    @Nullable String replyTo,
    Map<String, @Nullable Object> headers,
    byte[] body,
    @Nullable Integer priority) {

  /** Creates a message without a priority. */
  public WireMessage(
      @Nullable String contentType,
      @Nullable String contentEncoding,
      @Nullable String correlationId,
      @Nullable String replyTo,
      Map<String, @Nullable Object> headers,
      byte[] body) {
    this(contentType, contentEncoding, correlationId, replyTo, headers, body, null);
  }

  /** Returns the count in a header; 0 if there is none. */
  public static int count(Map<String, ? extends @Nullable Object> headers, String header) {
    return headers.get(header) instanceof Number n ? Math.max(0, n.intValue()) : 0;
  }

  /** Returns this message with other headers. */
  public WireMessage withHeaders(Map<String, @Nullable Object> newHeaders) {
    return new WireMessage(
        contentType, contentEncoding, correlationId, replyTo, newHeaders, body, priority);
  }
}
