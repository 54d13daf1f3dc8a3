package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The properties of a delivery by Celery's names. */
final class RequestProperties {

  private RequestProperties() {}

  /** Returns the sender's properties and the delivery information. */
  static Map<String, @Nullable Object> of(
      BasicProperties properties, String queue, int priority, boolean redelivered) {
    Map<String, @Nullable Object> fields = new HashMap<>();
    fields.put(
        "delivery_info",
        Map.of(
            "exchange",
            "",
            "routing_key",
            queue,
            "priority",
            priority,
            "redelivered",
            redelivered));
    putIfSet(fields, "app_id", properties.getAppId());
    putIfSet(fields, "message_id", properties.getMessageId());
    putIfSet(fields, "type", properties.getType());
    putIfSet(fields, "user_id", properties.getUserId());
    putIfSet(fields, "expiration", properties.getExpiration());
    putIfSet(fields, "correlation_id", properties.getCorrelationId());
    putIfSet(fields, "reply_to", properties.getReplyTo());
    putIfSet(fields, "priority", properties.getPriority());
    putIfSet(fields, "delivery_mode", properties.getDeliveryMode());
    return fields;
  }

  private static void putIfSet(
      Map<String, @Nullable Object> fields, String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value);
    }
  }
}
