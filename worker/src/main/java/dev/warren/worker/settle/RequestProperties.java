package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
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
    fields.put("app_id", properties.getAppId());
    fields.put("message_id", properties.getMessageId());
    fields.put("type", properties.getType());
    fields.put("user_id", properties.getUserId());
    fields.put("expiration", properties.getExpiration());
    fields.put("correlation_id", properties.getCorrelationId());
    fields.put("reply_to", properties.getReplyTo());
    fields.put("priority", properties.getPriority());
    fields.put("delivery_mode", properties.getDeliveryMode());
    fields.values().removeIf(Objects::isNull);
    return fields;
  }
}
