package dev.warren.rabbit.connection;

import dev.warren.QueueSettings;
import dev.warren.QueueType;
import java.util.LinkedHashMap;
import java.util.Map;

/** The arguments of the queues that {@link Topology} declares. Pure functions. */
public final class QueueArguments {

  private QueueArguments() {}

  static Map<String, Object> task(String queue, QueueType type, QueueSettings settings) {
    Map<String, Object> arguments = due(queue, type, settings);
    if (settings.maxLength() != null && settings.isBounded()) {
      arguments.put("x-max-length", settings.maxLength());
      arguments.put("x-overflow", "reject-publish");
    }
    // A broker that restarts requeues the unacknowledged messages of a classic queue. It then
    // applies the bound before x-overflow and drops the oldest messages, which are the tasks that
    // were running. So dropped messages go to the queue of due tasks. Workers move messages that
    // were dropped for another reason on to the dead letters.
    arguments.put("x-dead-letter-routing-key", Topology.due(queue));
    return arguments;
  }

  static Map<String, Object> due(String queue, QueueType type, QueueSettings settings) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("x-queue-type", type.argument());
    // Messages that the broker itself drops, as expired or delivered too often, are kept.
    arguments.put("x-dead-letter-exchange", "");
    arguments.put("x-dead-letter-routing-key", Topology.dead(queue));
    if (type == QueueType.QUORUM) {
      arguments.put("x-delivery-limit", 20); // the default from 4.0 on; older brokers have none
    }
    if (settings.maxPriority() != null) {
      arguments.put("x-max-priority", settings.maxPriority());
    }
    return arguments;
  }

  static Map<String, Object> delay(String queue) {
    if (queue.startsWith(Topology.POOL_QUEUE)) { // too short-lived for a quorum queue's files
      return Map.of(
          "x-queue-type",
          "classic",
          "x-message-ttl",
          Topology.DELAY.toMillis(),
          "x-dead-letter-exchange",
          "",
          "x-dead-letter-routing-key",
          Topology.due(queue));
    }
    return waiting(Topology.DELAY.toMillis(), Topology.due(queue));
  }

  /**
   * Arguments of a queue in which a message waits before it is dead-lettered to another queue. It
   * is a quorum queue, because only quorum queues dead-letter at least once.
   */
  public static Map<String, Object> waiting(long millis, String next) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("x-queue-type", "quorum");
    arguments.put("x-message-ttl", millis);
    arguments.put("x-overflow", "reject-publish");
    arguments.put("x-dead-letter-strategy", "at-least-once");
    arguments.put("x-dead-letter-exchange", "");
    arguments.put("x-dead-letter-routing-key", next);
    return arguments;
  }

  /** Returns modifiable arguments of a queue that keeps a message however often it is requeued. */
  public static Map<String, Object> unlimitedDeliveries(QueueType type) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("x-queue-type", type.argument());
    if (type == QueueType.QUORUM) {
      arguments.put("x-delivery-limit", Topology.UNLIMITED_DELIVERIES);
    }
    return arguments;
  }

  /**
   * Reading dead letters must not use them up. From RabbitMQ 4.0 on, a quorum queue drops messages
   * that were delivered 20 times, unless it has another limit.
   */
  static Map<String, Object> dead(QueueType type) {
    return type == QueueType.QUORUM
        ? Map.of("x-queue-type", type.argument(), "x-delivery-limit", Integer.MAX_VALUE)
        : Map.of("x-queue-type", type.argument());
  }

  static Map<String, Object> item(String queue, QueueSettings settings) {
    QueueType type = settings.type() == null ? QueueType.CLASSIC : settings.type();
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("x-queue-type", type.argument());
    if (settings.maxLength() != null && settings.isBounded()) {
      arguments.put("x-max-length", settings.maxLength());
    }
    if (type == QueueType.QUORUM) { // it drops messages that were delivered too often
      arguments.put("x-delivery-limit", 20);
      arguments.put("x-dead-letter-strategy", "at-least-once");
    }
    if (settings.isBounded() || type == QueueType.QUORUM) { // as for tasks
      arguments.put("x-overflow", "reject-publish");
      arguments.put("x-dead-letter-exchange", "");
      arguments.put("x-dead-letter-routing-key", Topology.dead(queue));
    }
    return arguments;
  }
}
