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
import tools.jackson.databind.JavaType;

/** This process's open handles of item queues. Thread-safe. */
public final class ItemQueues {

  private final Broker broker;
  private final WireFormat wire;
  private final Runnable requireOpen;

  /** A closed handle removes itself. */
  private final Set<RabbitQueue<?>> open = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  /**
   * @param requireOpen throws if the Warren is closed
   */
  public ItemQueues(Broker broker, WireFormat wire, Runnable requireOpen) {
    this.broker = broker;
    this.wire = wire;
    this.requireOpen = requireOpen;
  }

  /** Closes all handles, including those that are just being opened. */
  public void close() {
    closed = true;
    open.forEach(RabbitQueue::close);
  }

  /**
   * Opens an end of a queue; declares the queue if it does not exist, and blocks for that.
   *
   * @throws WarrenException.TopologyMismatchException if the queue exists with other arguments
   * @throws WarrenException.BrokerUnavailableException if the broker is unavailable
   */
  public <T> BoundedQueue<T> open(String name, QueueSettings settings, JavaType type) {
    var intake = new PushItemConsumer<T>(broker, itemQueue(name, settings, type), wire);
    return keep(new RabbitQueue<>(broker, wire, intake, open::remove));
  }

  /** Opens an end of a joinable queue, as {@link #open(String, QueueSettings, JavaType)}. */
  public <T> JoinableQueue<T> openJoinable(String name, QueueSettings settings, JavaType type) {
    var intake = new HoldingItemConsumer<T>(broker, itemQueue(name, settings, type), wire);
    return keep(new RabbitJoinableQueue<>(broker, wire, intake, open::remove));
  }

  private ItemQueue itemQueue(String name, QueueSettings settings, JavaType type) {
    requireOpen.run();
    WarrenSettings.requireQueueName("a queue of items", name);
    return new ItemQueue(name, settings, type);
  }

  private <Q extends RabbitQueue<?>> Q keep(Q queue) {
    open.add(queue);
    if (closed) {
      queue.close();
    }
    requireOpen.run();
    return queue;
  }
}
