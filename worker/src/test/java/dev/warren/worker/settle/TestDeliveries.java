package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Deliveries on a channel that is open and does nothing. */
public final class TestDeliveries {

  /** What was negotiated with the broker. */
  static final int FRAME_MAX = 8_192;

  private static final PauseDetector NO_PAUSES = new PauseDetector(() -> 0);

  private TestDeliveries() {}

  static Delivery.Origin origin(String queue, boolean due, long arrival) {
    return new Delivery.Origin(queue, due, arrival, () -> false, NO_PAUSES);
  }

  /** A delivery that arrives now, in a process that may stand still. */
  public static Delivery arriving(PauseDetector pauses, Map<String, Object> headers) {
    return delivery("q", false, false, null, 1, headers, pauses);
  }

  static Connection connection() {
    return proxy(Connection.class, (self, method, args) -> FRAME_MAX);
  }

  /** Returns the headers of the copy that would take a delivery's place. */
  public static Map<String, Object> successor(Delivery delivery) {
    return delivery.successor(Map.of()).getHeaders();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  public static Delivery delivery(String queue, long arrival) {
    return delivery(queue, false, null, arrival, Map.of());
  }

  public static Delivery delivery(
      String queue,
      boolean due,
      @Nullable Integer priority,
      long arrival,
      Map<String, Object> headers) {
    return delivery(queue, due, false, priority, arrival, headers, NO_PAUSES);
  }

  /** A delivery that was with another worker before. */
  public static Delivery redelivered(String queue, Map<String, Object> headers) {
    return delivery(queue, false, true, null, 1, headers, NO_PAUSES);
  }

  /**
   * A delivery of a task message.
   *
   * @param open whether its channel is open
   */
  public static Delivery task(
      String queue, boolean open, boolean redelivered, Map<String, Object> headers, String body) {
    return task(queue, open, redelivered, headers, body, new ArrayList<>());
  }

  /**
   * A delivery of a task message on an open channel.
   *
   * @param settlements gets the name of each call that settles it
   */
  public static Delivery recording(
      String queue, Map<String, Object> headers, String body, List<String> settlements) {
    return task(queue, true, false, headers, body, settlements);
  }

  private static Delivery task(
      String queue,
      boolean open,
      boolean redelivered,
      Map<String, Object> headers,
      String body,
      List<String> settlements) {
    Channel channel =
        proxy(
            Channel.class,
            (self, method, args) -> {
              if (Set.of("basicAck", "basicNack").contains(method.getName())) {
                settlements.add(method.getName());
              }
              return method.getName().equals("getConnection") ? connection() : open;
            });
    return new Delivery(
        channel,
        null,
        new Envelope(1, redelivered, "", queue),
        new BasicProperties.Builder()
            .contentType("application/json")
            .contentEncoding("utf-8")
            .headers(headers)
            .build(),
        body.getBytes(StandardCharsets.UTF_8),
        origin(queue, false, 1));
  }

  private static Delivery delivery(
      String queue,
      boolean due,
      boolean redelivered,
      @Nullable Integer priority,
      long arrival,
      Map<String, Object> headers,
      PauseDetector pauses) {
    Channel channel =
        proxy(
            Channel.class,
            (self, method, args) ->
                switch (method.getName()) {
                  case "getConnection" -> connection();
                  case "rpc" -> null;
                  default -> true;
                });
    return new Delivery(
        channel,
        null,
        new Envelope(arrival, redelivered, "", queue),
        new BasicProperties.Builder().priority(priority).headers(headers).build(),
        new byte[0],
        new Delivery.Origin(queue, due, arrival, () -> false, pauses));
  }
}
