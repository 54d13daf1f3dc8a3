package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.LongString;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.wire.step.Ticket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties for publishing a message again, with some headers added.
 *
 * <p>Properties that the broker would act on are left out, or kept under another name. {@code
 * expiration} would make the copy vanish, and {@code user-id} would have it refused. {@code CC} and
 * {@code BCC} would send it to further queues, and {@code x-death} would have it dropped as a
 * cycle.
 */
public final class Republishing {

  private static final Set<String> ACTED_UPON = Set.of("CC", "BCC", "x-death", "x-delivery-count");

  /** Stands for the few short headers of {@link #keepsAll}. */
  private static final Map<String, Object> ROOM = Map.of("x", "x".repeat(255));

  private Republishing() {}

  /**
   * Copies the original's properties and adds headers. If the result cannot be sent, the copy has
   * only the added headers. That is enough for a dead letter; for other messages call {@link #fits}
   * first.
   *
   * @param mostBytes the limit of {@link AmqpMessages#largestProperties}
   */
  public static BasicProperties copy(
      BasicProperties original, Map<String, Object> added, int mostBytes) {
    BasicProperties copy = full(original, added);
    if (canBeSentOn(copy, mostBytes)) {
      return copy;
    }
    Map<String, @Nullable Object> few = new LinkedHashMap<>(added);
    few.put("x-warren-properties-dropped", "the original ones cannot be sent on: too large");
    return new BasicProperties.Builder().headers(few).build();
  }

  private static BasicProperties full(BasicProperties original, Map<String, Object> added) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>();
    if (original.getHeaders() != null) {
      original
          .getHeaders()
          .forEach((name, v) -> headers.put(ACTED_UPON.contains(name) ? "was-" + name : name, v));
    }
    if (original.getMessageId() != null) {
      headers.put("was-message-id", original.getMessageId()); // the publisher sets its own
    }
    Object claim = headers.get(Ticket.CLAIM);
    if (claim instanceof LongString || claim instanceof String) {
      headers.put(Ticket.CLAIM, Ticket.descendant(claim.toString()));
    }
    headers.putAll(added);
    return original.builder().expiration(null).userId(null).headers(headers).build();
  }

  /** Whether a copy keeps all properties of the original if a few short headers are added. */
  public static boolean keepsAll(BasicProperties original, int mostBytes) {
    return fits(original, ROOM, mostBytes);
  }

  /** Whether a copy keeps all properties of the original and has the added headers. */
  public static boolean fits(BasicProperties original, Map<String, Object> added, int mostBytes) {
    return canBeSentOn(full(original, added), mostBytes);
  }

  private static boolean canBeSentOn(BasicProperties properties, int mostBytes) {
    try {
      return AmqpMessages.surelyFits(properties, mostBytes)
          || AmqpMessages.size(properties) <= mostBytes;
    } catch (EncodingException e) {
      return false;
    }
  }
}
