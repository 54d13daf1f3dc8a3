package dev.warren.queue;

import dev.warren.BoundedQueue;
import dev.warren.JoinableQueue;
import dev.warren.QueueSettings;
import dev.warren.WarrenException;
import dev.warren.WarrenSettings;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JavaType;

/** This process's open handles of item queues. Thread-safe. */
public final class ItemQueues {
  /** Creates the handle of a queue, which calls its listener when it is closed. */
  private interface Opener {
    BoundedQueue<?> open(ItemQueue queue, boolean isJoinable, Consumer<BoundedQueue<?>> whenClosed);
  }

  private final Opener opener;

  /** A closed handle removes itself. */
  private final Set<BoundedQueue<?>> open = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  private ItemQueues(Opener opener) {
    this.opener = opener;
  }

  /** Returns the handles of queues on RabbitMQ. */
  public static ItemQueues on(Broker broker, WireFormat wire) {
    return new ItemQueues((queue, isJoinable, whenClosed) ->
        isJoinable
            ? new RabbitJoinableQueue<>(
                broker, wire, new HoldingItemConsumer<>(broker, queue, wire), whenClosed)
            : new RabbitQueue<>(
                broker, wire, new PushItemConsumer<>(broker, queue, wire), whenClosed));
  }

  /** As above, for queues that need no broker. */
  public static ItemQueues on(Supplier<ItemPort> port, WireFormat wire) {
    return new ItemQueues((queue, isJoinable, whenClosed) ->
        new LocalQueue<>(queue, port.get(), wire, isJoinable, whenClosed));
  }

  /** Closes all handles, including those that are just being opened. */
  public void close() {
    closed = true;
    open.forEach(BoundedQueue::close);
  }

  /**
   * Opens an end of a queue; declares the queue if it does not exist, and blocks for that.
   *
   * @param isJoinable whether the end is a {@link JoinableQueue}
   * @throws WarrenException.TopologyMismatchException if the queue exists with other arguments
   * @throws WarrenException.BrokerUnavailableException if the broker is unavailable
   */
  @SuppressWarnings("unchecked") // its items are bound to the type
  public <T> BoundedQueue<T> open(
      String name, QueueSettings settings, JavaType type, boolean isJoinable) {
    WarrenSettings.requireQueueName("a queue of items", name);
    BoundedQueue<?> queue =
        opener.open(new ItemQueue(name, settings, type), isJoinable, open::remove);
    open.add(queue);
    if (closed) {
      queue.close();
    }
    return (BoundedQueue<T>) queue;
  }
}
