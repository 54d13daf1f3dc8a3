package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.rabbit.inprocess.MessageQueue.Entry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test decide when the messages of some queues reach their consumers, and which queues are
 * full. Thread-safe; the broker's lock guards its fields.
 */
public final class Turnstile {
  private final VirtualHost host;
  private final Set<String> full = new HashSet<>();
  private volatile @Nullable Predicate<String> held;

  /** A message that waits, or has waited, in a queue that is held. */
  public static final class HeldMessage {
    private final MessageQueue queue;
    private final Entry entry;

    private HeldMessage(MessageQueue queue, Entry entry) {
      this.queue = queue;
      this.entry = entry;
    }

    public BasicProperties properties() {
      return entry.message().properties(Map.of());
    }

    /** Not copied. */
    public byte[] body() {
      return entry.message().body;
    }

    private long number() {
      return entry.message().number;
    }
  }

  Turnstile(VirtualHost host) {
    this.host = host;
  }

  /** From now on these queues deliver only what {@link #pass} is given. */
  public void hold(Predicate<String> queues) {
    held = queues;
  }

  /** Whether {@link #hold} was called. */
  public boolean isInUse() {
    return held != null;
  }

  boolean holds(String queue) {
    Predicate<String> queues = held;
    return queues != null && queues.test(queue);
  }

  /** The oldest of the messages that these queues would deliver next. */
  public Optional<HeldMessage> next(Predicate<String> queues) {
    return next(queues, any -> true);
  }

  private Optional<HeldMessage> next(Predicate<String> queues, Predicate<HeldMessage> wanted) {
    synchronized (host) {
      return host.queues().stream()
          .filter(queue -> queues.test(queue.name()) && queue.hasTaker())
          .flatMap(queue ->
              queue.waiting().map(entry -> new HeldMessage(queue, entry)).filter(wanted).limit(1))
          .min(Comparator.comparingLong(HeldMessage::number));
    }
  }

  /** As {@link #next}, among the messages of one task. */
  public Optional<HeldMessage> nextOfTask(Predicate<String> queues, String task) {
    return next(
        queues,
        message -> {
          Map<String, Object> headers = message.properties().getHeaders();
          return headers != null && task.equals(String.valueOf(headers.get("task")));
        });
  }

  /** All messages that wait in these queues, the oldest first. */
  public List<HeldMessage> waiting(Predicate<String> queues) {
    synchronized (host) {
      return host.queues().stream()
          .filter(queue -> queues.test(queue.name()))
          .flatMap(queue -> queue.waiting().map(entry -> new HeldMessage(queue, entry)))
          .sorted(Comparator.comparingLong(HeldMessage::number))
          .toList();
    }
  }

  /**
   * Delivers a message with these properties, if a consumer has room. For a message that has left
   * its queue, that is a duplicate.
   */
  public void pass(HeldMessage message, BasicProperties properties) {
    deliver(message, properties, false);
  }

  /** As {@link #pass}, to the consumer that was served last, so that the others keep their room. */
  public void passBeyondPrefetch(HeldMessage message, BasicProperties properties) {
    deliver(message, properties, true);
  }

  private void deliver(HeldMessage message, BasicProperties properties, boolean ignoresPrefetch) {
    Message old = message.entry.message();
    synchronized (host) {
      message.queue.pass(
          message.entry,
          new Message(old.exchange, old.routingKey, properties, old.body),
          ignoresPrefetch);
    }
  }

  /** Removes a message from its queue. */
  public void drop(HeldMessage message) {
    synchronized (host) {
      message.queue.remove(message.entry);
    }
  }

  /** From now on a queue rejects each message, and reports that it is at its bound. */
  public void fill(String queue) {
    synchronized (host) {
      full.add(queue);
    }
  }

  /** Whether {@link #fill} holds for a queue. */
  public boolean isFilled(String queue) {
    synchronized (host) {
      return full.contains(queue);
    }
  }

  /** Takes back {@link #fill} for all queues. */
  public void makeRoom() {
    synchronized (host) {
      full.clear();
    }
  }

  /** Removes all messages that wait, and deletes those of these queues that have no consumer. */
  public void clear(Predicate<String> deleted) {
    synchronized (host) {
      for (MessageQueue queue : List.copyOf(host.queues())) {
        queue.purge();
        if (deleted.test(queue.name()) && queue.view().consumers() == 0) {
          host.delete(queue);
        }
      }
    }
  }
}
