package dev.warren.rabbit.deadletter;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.GetResponse;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.transport.DeadLetter;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages in a dead-letter queue: how to show, identify and release them. Pure functions. */
final class DeadLetterMessages {

  private static final int KEY_BYTES = 16;

  /** Headers in which the broker counts deliveries; they would change a message's key. */
  private static final Set<String> COUNTERS = Set.of("x-delivery-count", "x-acquired-count");

  /** Headers in which a copy keeps the key and the id of the message that it replaces. */
  private static final String KEY = "x-warren-key";

  private static final String MESSAGE_ID = "x-warren-message-id";

  private DeadLetterMessages() {}

  /** The headers with which a copy is the same dead letter as this message. */
  static Map<String, Object> identity(GetResponse response) {
    String id = messageId(response);
    return Map.of(KEY, key(response), MESSAGE_ID, id == null ? "" : id);
  }

  private static @Nullable String messageId(GetResponse response) {
    String kept = header(response, MESSAGE_ID);
    return kept == null ? response.getProps().getMessageId() : kept.isEmpty() ? null : kept;
  }

  private static @Nullable String header(GetResponse response, String name) {
    return Objects.toString(AmqpMessages.header(response.getProps(), name), null);
  }

  /**
   * Converts a message for display.
   *
   * @param bodyBytes the largest number of bytes of its body
   */
  static DeadLetter letter(GetResponse response, int bodyBytes) {
    byte[] body = response.getBody();
    BasicProperties shown =
        response
            .getProps()
            .builder()
            .headers(headers(response.getProps(), Set.of(KEY, MESSAGE_ID)::contains))
            .build();
    WireMessage cut =
        AmqpMessages.read(shown, body.length <= bodyBytes ? body : Arrays.copyOf(body, bodyBytes));
    return new DeadLetter(key(response), cut, body.length, messageId(response));
  }

  /** The key that identifies a message, which is the same on every delivery. */
  static String key(GetResponse response) {
    String kept = header(response, KEY);
    if (kept != null && kept.matches("[0-9a-f]{32}")) {
      return kept;
    }
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      BasicProperties original = response.getProps();
      BasicProperties stable =
          original.builder().headers(headers(original, COUNTERS::contains)).build();
      digest.update(stable.toFrame(0, 0).getPayload());
      digest.update(response.getBody());
      return HexFormat.of().formatHex(digest.digest(), 0, KEY_BYTES);
    } catch (NoSuchAlgorithmException | IOException e) {
      throw new IllegalStateException(e); // every JDK has it, and what was read can be written
    }
  }

  private static @Nullable Map<String, Object> headers(
      BasicProperties properties, Predicate<String> without) {
    Map<String, Object> headers = properties.getHeaders();
    if (headers == null) {
      return null;
    }
    Map<String, Object> kept = new TreeMap<>(headers);
    kept.keySet().removeIf(without);
    return kept;
  }

  /**
   * The properties of a message that is to run again: those that it had before it was
   * dead-lettered, without its expiry. A worker would drop an expired task instead of running it.
   */
  static BasicProperties released(BasicProperties properties) {
    return properties
        .builder()
        .messageId(null)
        .headers(headers(properties, name -> DeadLetter.isOver(name) || COUNTERS.contains(name)))
        .build();
  }
}
