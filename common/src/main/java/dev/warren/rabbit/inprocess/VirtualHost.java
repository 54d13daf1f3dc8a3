package dev.warren.rabbit.inprocess;

import java.time.Clock;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The queues and exchanges, and the routes between them. Callers hold this object's lock. */
final class VirtualHost {
  final Turnstile turnstile = new Turnstile(this);
  private final Clock clock;
  private final Map<String, MessageQueue> queues = new LinkedHashMap<>();
  private final Map<String, Exchange> exchanges = new HashMap<>();

  /** Why no message may be published; null if they may. */
  volatile @Nullable String refusal;

  VirtualHost(Clock clock) {
    this.clock = clock;
  }

  long now() {
    return clock.millis();
  }

  Collection<MessageQueue> queues() {
    return queues.values();
  }

  /** Returns a queue that a connection may use; null if there is none of this name. */
  @Nullable MessageQueue find(String name, InProcessConnection user) throws Refusal {
    MessageQueue queue = queues.get(name);
    if (queue != null && queue.owner != null && !queue.owner.equals(user)) {
      throw Refusal.locked(name);
    }
    return queue;
  }

  MessageQueue queue(String name, InProcessConnection user) throws Refusal {
    MessageQueue queue = find(name, user);
    if (queue == null) {
      throw Refusal.notFound("queue", name);
    }
    return queue;
  }

  MessageQueue declare(String name, QueueRules rules, InProcessConnection user, boolean isExclusive)
      throws Refusal {
    MessageQueue queue = find(name, user);
    if (queue == null) {
      queue = new MessageQueue(this, name, rules, isExclusive ? user : null);
      queues.put(name, queue);
    } else if (isExclusive != (queue.owner != null)) {
      throw Refusal.locked(name);
    }
    queue.rules.requireSame(name, rules);
    return queue;
  }

  void delete(MessageQueue queue) {
    if (queues.remove(queue.name(), queue)) {
      exchanges.values().forEach(exchange -> exchange.unbind(queue));
      queue.deleted();
    }
  }

  void deleteQueuesOf(InProcessConnection owner) {
    queues.values().stream()
        .filter(queue -> owner.equals(queue.owner))
        .toList()
        .forEach(this::delete);
  }

  void expire() {
    for (MessageQueue queue : List.copyOf(queues.values())) {
      queue.dispatch();
      if (queue.hasExpired()) {
        delete(queue);
      }
    }
  }

  void declareExchange(String name, String type) throws Refusal {
    String current = exchanges.computeIfAbsent(name, missing -> new Exchange(type)).type();
    if (!current.equals(type)) {
      throw Refusal.precondition(
          "inequivalent arg 'type' for exchange '%s' in vhost '/': received '%s' but current is '%s'"
              .formatted(name, type, current));
    }
  }

  Exchange exchange(String name) throws Refusal {
    Exchange exchange = exchanges.get(name);
    if (exchange == null) {
      throw Refusal.notFound("exchange", name);
    }
    return exchange;
  }

  /** The queues that get a message. */
  List<MessageQueue> route(Message message) throws Refusal {
    if (!message.exchange.isEmpty()) {
      return exchange(message.exchange).route(message.routingKey);
    }
    MessageQueue queue = queues.get(message.routingKey);
    return queue == null ? List.of() : List.of(queue);
  }

  /** Sends a message on that its queue gives up, if the queue has a place for dead letters. */
  void deadLetter(MessageQueue from, Message message, String reason) {
    String exchange = from.rules.deadLetterExchange;
    if (exchange == null) {
      return;
    }
    String key = from.rules.deadLetterKey == null ? message.routingKey : from.rules.deadLetterKey;
    Message dead = message.dead(from.name(), reason, clock.instant(), exchange, key);
    try {
      for (MessageQueue queue : route(dead)) {
        if (!dead.wouldCircle(queue.name())) {
          queue.offer(dead);
        }
      }
    } catch (Refusal noExchange) {
      // RabbitMQ drops such a message, too.
    }
  }
}
