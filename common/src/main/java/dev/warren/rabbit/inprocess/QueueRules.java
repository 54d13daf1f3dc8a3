package dev.warren.rabbit.inprocess;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a queue was declared with. A limit that is not set is {@link Long#MAX_VALUE}. Immutable. */
final class QueueRules {
  /** No operator can set a policy here, and nothing but an operator removes a dead letter. */
  static final long MOST_DEAD_BYTES = 8L * 1024 * 1024;

  private static final String TYPE = "x-queue-type";

  /** In the order in which RabbitMQ compares them, because it names the first that differs. */
  private static final List<String> ARGUMENTS =
      List.of(
          "x-expires",
          "x-message-ttl",
          "x-dead-letter-exchange",
          "x-dead-letter-routing-key",
          "x-dead-letter-strategy",
          "x-max-length",
          "x-max-length-bytes",
          "x-max-priority",
          "x-overflow",
          "x-single-active-consumer",
          TYPE,
          "x-delivery-limit",
          "x-max-age",
          "x-stream-max-segment-size-bytes");

  private static final int QUORUM_DELIVERY_LIMIT = 20;
  private static final int QUORUM_HIGH_PRIORITY = 5;

  final boolean isAutoDelete;
  final boolean isQuorum;
  final boolean isStream;
  final boolean hasSingleActiveConsumer;
  final boolean rejectsPublishes;
  final long expires;
  final long messageTtl;
  final long maxLength;
  final long maxLengthBytes;
  final long deliveryLimit;

  /** The memory beyond which the oldest messages are dropped without a dead letter. */
  final long mostKept;

  final @Nullable String deadLetterExchange;
  final @Nullable String deadLetterKey;
  private final long maxPriority;
  private final boolean isDurable;
  private final Map<String, Object> arguments = new HashMap<>();

  QueueRules(
      String queue, boolean isDurable, boolean isAutoDelete, @Nullable Map<String, Object> given) {
    arguments.put(TYPE, "classic");
    arguments.putAll(given == null ? Map.of() : given);
    for (String name : arguments.keySet()) {
      if (!ARGUMENTS.contains(name)) {
        throw Refusal.unsupported("the queue argument " + name);
      }
    }
    if ("reject-publish-dlx".equals(text("x-overflow"))) {
      throw Refusal.unsupported("x-overflow = reject-publish-dlx");
    }
    this.isDurable = isDurable;
    this.isAutoDelete = isAutoDelete;
    this.isQuorum = "quorum".equals(text(TYPE));
    this.isStream = "stream".equals(text(TYPE));
    this.hasSingleActiveConsumer = "true".equals(text("x-single-active-consumer"));
    this.rejectsPublishes = "reject-publish".equals(text("x-overflow"));
    this.expires = number("x-expires", Long.MAX_VALUE);
    this.messageTtl = number("x-message-ttl", Long.MAX_VALUE);
    this.maxLength = number("x-max-length", Long.MAX_VALUE);
    this.maxLengthBytes = number("x-max-length-bytes", Long.MAX_VALUE);
    this.maxPriority = number("x-max-priority", 0);
    this.deliveryLimit =
        isQuorum ? number("x-delivery-limit", QUORUM_DELIVERY_LIMIT) : Long.MAX_VALUE;
    this.mostKept =
        number(
            "x-stream-max-segment-size-bytes",
            queue.endsWith(".dead") ? MOST_DEAD_BYTES : Long.MAX_VALUE);
    this.deadLetterExchange = text("x-dead-letter-exchange");
    this.deadLetterKey = text("x-dead-letter-routing-key");
  }

  /** The priority that a message has in this queue. */
  int priorityOf(Message message) {
    if (isQuorum) {
      return message.priority >= QUORUM_HIGH_PRIORITY ? 1 : 0;
    }
    return (int) Math.min(maxPriority, message.priority);
  }

  /** Refuses another declaration that differs from this one. */
  void requireSame(String queue, QueueRules other) throws Refusal {
    requireSame(queue, "durable", "'" + other.isDurable + "'", "'" + isDurable + "'");
    requireSame(queue, "auto_delete", "'" + other.isAutoDelete + "'", "'" + isAutoDelete + "'");
    for (String name : ARGUMENTS) {
      requireSame(queue, name, other.quoted(name), quoted(name));
    }
  }

  private static void requireSame(String queue, String name, String received, String current)
      throws Refusal {
    if (!received.equals(current)) {
      throw Refusal.precondition(
          "inequivalent arg '%s' for queue '%s' in vhost '/': received %s but current is %s"
              .formatted(name, queue, received, current));
    }
  }

  private String quoted(String name) {
    return arguments.get(name) == null ? "none" : "'" + arguments.get(name) + "'";
  }

  private @Nullable String text(String name) {
    return Objects.toString(arguments.get(name), null);
  }

  private long number(String name, long otherwise) {
    return arguments.get(name) instanceof Number number ? number.longValue() : otherwise;
  }
}
