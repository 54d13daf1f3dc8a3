package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.LongString;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts messages between the broker's types and plain ones. */
public final class AmqpMessages {

  /** RabbitMQ's default {@code frame_max}. */
  public static final int FRAME_MAX = 131_072;

  /** Room for properties that are added when a message is written. */
  private static final int ADDED = 1_024;

  private static final int LONGEST_SHORT_STRING = 255;

  /** The largest size of a char in UTF-8: a character of four bytes is two chars. */
  private static final long BYTES_OF_A_CHAR = 3;

  private AmqpMessages() {}

  /**
   * The largest number of bytes of a message's properties on a connection. The properties must fit
   * into one frame, whose size the client and the broker have negotiated.
   */
  public static int largestProperties(Connection connection) {
    int frame = connection.getFrameMax(); // 0: no limit
    return (frame <= 0 ? FRAME_MAX : frame) - ADDED;
  }

  /** Whether a text can be a queue's name or a property: it has at most 255 bytes. */
  public static boolean fitsShortString(String text) {
    return text.length() * BYTES_OF_A_CHAR <= LONGEST_SHORT_STRING
        || text.length() <= LONGEST_SHORT_STRING && utf8(text) <= LONGEST_SHORT_STRING;
  }

  /**
   * Whether properties can certainly be written and then have at most this many bytes. This check
   * encodes nothing. If it returns false, {@link #size} gives the exact answer.
   */
  public static boolean surelyFits(BasicProperties properties, int mostBytes) {
    return PropertiesSize.of(properties) <= mostBytes;
  }

  private static int utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /**
   * The number of bytes of properties on the wire.
   *
   * @throws EncodingException if they cannot be written at all
   */
  public static int size(BasicProperties properties) {
    try {
      return properties.toFrame(0, 0).getPayload().length;
    } catch (IOException | RuntimeException e) {
      throw new EncodingException(
          "the message's properties cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * Converts a delivery to plain types: long strings become strings, in nested tables and lists
   * too.
   */
  public static WireMessage read(BasicProperties properties, byte[] body) {
    return new WireMessage(
        properties.getContentType(),
        properties.getContentEncoding(),
        properties.getCorrelationId(),
        properties.getReplyTo(),
        plainTable(properties.getHeaders()),
        body,
        properties.getPriority());
  }

  /** Returns a header in the broker's own types; null if it is absent. */
  public static @Nullable Object header(BasicProperties properties, String name) {
    Map<String, Object> headers = properties.getHeaders();
    return headers == null ? null : headers.get(name);
  }

  /**
   * The broker's record of the last time that it dead-lettered a message: {@code queue}, {@code
   * reason}, {@code time} and more. Null if it never did.
   */
  public static @Nullable Map<?, ?> lastDeath(WireMessage message) {
    return message.headers().get("x-death") instanceof List<?> deaths
            && !deaths.isEmpty()
            && deaths.get(0) instanceof Map<?, ?> last
        ? last
        : null;
  }

  /** The properties with which a message is published. */
  public static BasicProperties properties(WireMessage message) {
    return new BasicProperties.Builder()
        .contentType(message.contentType())
        .contentEncoding(message.contentEncoding())
        .correlationId(message.correlationId())
        .replyTo(message.replyTo())
        .priority(message.priority())
        .headers(message.headers().isEmpty() ? null : message.headers())
        .build();
  }

  private static Map<String, @Nullable Object> plainTable(@Nullable Map<?, ?> table) {
    Map<String, @Nullable Object> plain = new LinkedHashMap<>();
    if (table != null) {
      table.forEach((name, value) -> plain.put(String.valueOf(name), plain(value)));
    }
    return plain;
  }

  private static @Nullable Object plain(@Nullable Object value) {
    if (value instanceof LongString text) {
      return text.toString();
    }
    if (value instanceof Map<?, ?> table) {
      return plainTable(table);
    }
    if (value instanceof List<?> list) {
      List<@Nullable Object> plain = new ArrayList<>(list.size());
      list.forEach(entry -> plain.add(plain(entry)));
      return plain;
    }
    return value;
  }
}
