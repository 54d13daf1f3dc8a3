package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.AMQImpl;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A published message. It keeps its properties as the wire has them, so that a consumer gets the
 * same types as from RabbitMQ, and shares no object with the publisher. Immutable.
 */
final class Message {
  /** What a message costs in a queue, beside its bytes. */
  private static final int OVERHEAD = 200;

  private static final String DEATHS = "x-death";
  private static final AtomicLong NUMBERS = new AtomicLong();

  /** Grows with each message. */
  final long number = NUMBERS.incrementAndGet();

  final String exchange;
  final String routingKey;
  final byte[] body;
  final int priority;
  final @Nullable String expiration;
  private final byte[] header;

  /**
   * @throws IllegalArgumentException if the properties do not fit a frame
   */
  Message(String exchange, String routingKey, BasicProperties properties, byte[] body) {
    this.exchange = exchange;
    this.routingKey = routingKey;
    this.body = body;
    this.priority = properties.getPriority() == null ? 0 : properties.getPriority();
    this.expiration = properties.getExpiration();
    try {
      this.header = properties.toFrame(0, body.length).getPayload();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (header.length + 8 > InProcessConnection.LARGEST_FRAME) {
      throw new IllegalArgumentException(
          "Content headers exceeded max frame size: %d > %d"
              .formatted(header.length + 8, InProcessConnection.LARGEST_FRAME));
    }
  }

  /** The memory that it needs, roughly. */
  long size() {
    return (long) OVERHEAD + header.length + body.length;
  }

  /** Returns its properties with more headers. */
  BasicProperties properties(Map<String, Object> more) {
    BasicProperties read;
    try {
      read =
          (BasicProperties)
              AMQImpl.readContentHeaderFrom(new DataInputStream(new ByteArrayInputStream(header)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (more.isEmpty()) {
      return read;
    }
    Map<String, Object> headers = headers(read);
    headers.putAll(more);
    return read.builder().headers(headers).build();
  }

  private static Map<String, Object> headers(BasicProperties properties) {
    return new HashMap<>(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
  }

  /** Returns the dead letter of this message, whose headers say why and where it has died. */
  @SuppressWarnings("JavaUtilDate") // AMQP's timestamp
  Message dead(String queue, String reason, Instant now, String toExchange, String toKey) {
    BasicProperties properties = properties(Map.of());
    Map<String, Object> headers = headers(properties);
    Map<Object, Object> death = new HashMap<>();
    death.putAll(Map.of("queue", queue, "reason", reason, "count", 1L, "exchange", exchange));
    death.putAll(Map.of("time", Date.from(now), "routing-keys", List.of(routingKey)));
    if (expiration != null) {
      death.put("original-expiration", expiration);
    }
    List<Object> deaths = new ArrayList<>(List.of(death));
    for (Map<?, ?> earlier : deaths(headers)) {
      if (is(earlier, "queue", queue) && is(earlier, "reason", reason)) {
        death.putAll(earlier);
        death.put("count", earlier.get("count") instanceof Number n ? n.longValue() + 1 : 1L);
      } else {
        deaths.add(earlier);
      }
    }
    headers.put(DEATHS, deaths);
    Map.of("queue", queue, "reason", reason, "exchange", exchange)
        .forEach((name, value) -> {
          headers.putIfAbsent("x-first-death-" + name, value);
          headers.put("x-last-death-" + name, value);
        });
    return new Message(
        toExchange, toKey, properties.builder().headers(headers).expiration(null).build(), body);
  }

  /** Whether it has died in this queue, and no consumer has rejected it since. */
  boolean wouldCircle(String queue) {
    for (Map<?, ?> death : deaths(headers(properties(Map.of())))) {
      if (is(death, "reason", "rejected")) {
        return false;
      }
      if (is(death, "queue", queue)) {
        return true;
      }
    }
    return false;
  }

  private static List<Map<?, ?>> deaths(Map<String, Object> headers) {
    List<Map<?, ?>> deaths = new ArrayList<>();
    if (headers.get(DEATHS) instanceof List<?> all) {
      for (Object one : all) {
        if (one instanceof Map<?, ?> death) {
          deaths.add(death);
        }
      }
    }
    return deaths;
  }

  private static boolean is(Map<?, ?> death, String name, String value) {
    return value.equals(String.valueOf(death.get(name)));
  }
}
