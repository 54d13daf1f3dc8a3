package dev.warren.rabbit.inprocess;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.AddressResolver;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.wire.step.Claimers;
import java.io.IOException;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A broker for the client, the engine and the workers of one JVM. They reach it through the AMQP
 * client's interfaces, so they run unchanged. Its messages end with it. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> One lock, that of the {@link VirtualHost}, guards all queues, connections and
 *       channels.
 *   <li><b>I2</b> No consumer or listener runs under that lock. Those of one channel run one after
 *       the other, and so do the confirms of one connection.
 *   <li><b>I3</b> A method, an argument or a type of exchange that it does not implement is an
 *       {@link UnsupportedOperationException}.
 * </ol>
 *
 * It differs from RabbitMQ in these ways: the bound of a quorum queue is exact, its high priority
 * is strict, a stream keeps one segment, and a queue of dead letters drops its oldest ones at
 * {@value QueueRules#MOST_DEAD_BYTES} bytes.
 */
public final class InProcessBroker implements AutoCloseable {

  /** Stands for this broker where an address is logged. Nothing connects to it. */
  public static final List<Address> ADDRESSES = List.of(new Address("in-process", 0));

  private static final long EXPIRY_MILLIS = 100;

  private final Notifier callbacks = new Notifier();
  private final Claimers claimers = new Claimers();
  private final VirtualHost host;
  private final Clock clock;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-in-process-expiry");
  private final Set<InProcessConnection> connections = new LinkedHashSet<>(); // guarded by host
  private boolean isClosed; // guarded by host
  private volatile boolean isStopped; // written under host

  /**
   * The state of a queue.
   *
   * @param unacknowledged the messages that consumers hold
   */
  public record QueueView(String name, int ready, int unacknowledged, int consumers) {}

  /** Starts a broker with this machine's time. */
  public InProcessBroker() {
    this(Clock.systemUTC());
  }

  /** Starts a broker whose messages and queues expire by a clock. */
  public InProcessBroker(Clock clock) {
    this.clock = clock;
    this.host = new VirtualHost(clock);
    var _ =
        timer.scheduleWithFixedDelay(
            this::expire, EXPIRY_MILLIS, EXPIRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the workers of this broker that take stored tasks from their store. */
  public Claimers claimers() {
    return claimers;
  }

  /** From now on each publish fails with this reason, because nobody could receive it. */
  public void refuseMessages(String why) {
    host.refusal = why;
  }

  /** The broker's time. */
  public Clock clock() {
    return clock;
  }

  /** Returns a factory whose connections lead here, whatever its addresses are. */
  public ConnectionFactory factory() {
    return new Factory();
  }

  /** Returns the broker behind a factory, or behind its copy; null if it is another's. */
  public static @Nullable InProcessBroker behind(ConnectionFactory factory) {
    return factory instanceof Factory ours ? ours.broker() : null;
  }

  /** Removes what has expired. The broker does so by itself, ten times a second. */
  public void expire() {
    synchronized (host) {
      if (!isStopped) {
        host.expire();
      }
    }
  }

  /** The queues whose names match. */
  public List<QueueView> queues(Predicate<String> names) {
    synchronized (host) {
      return host.queues().stream()
          .filter(queue -> names.test(queue.name()))
          .map(MessageQueue::view)
          .toList();
    }
  }

  /** How many deliveries, confirms and notices wait for their receivers, or are being handled. */
  public int pendingCallbacks() {
    return callbacks.pending();
  }

  /** How many deliveries, confirms and notices there have been. */
  public long callbacksSoFar() {
    return callbacks.added();
  }

  /** What holds messages back for a test. */
  public Turnstile turnstile() {
    return host.turnstile;
  }

  /**
   * Closes all connections, and accepts none until {@link #resume}. The queues keep their messages.
   */
  public void stop() {
    synchronized (host) {
      isStopped = true;
      disconnect(name -> true);
    }
  }

  /** Whether it is between {@link #stop} and {@link #resume}. */
  public boolean isStopped() {
    return isStopped;
  }

  /** Accepts connections again. */
  public void resume() {
    synchronized (host) {
      host.queues().forEach(MessageQueue::use);
      isStopped = false;
    }
  }

  /** Closes the connections whose names match, as an operator would. */
  public void disconnect(Predicate<String> names) {
    synchronized (host) {
      connections.removeIf(connection -> !connection.isOpen());
      connections.stream()
          .filter(connection -> names.test(connection.getClientProvidedName()))
          .forEach(InProcessConnection::force);
    }
  }

  /** Closes all connections, and accepts no more. A second call does nothing. */
  @Override
  public void close() {
    timer.shutdownNow();
    synchronized (host) {
      isClosed = true;
      disconnect(name -> true);
    }
  }

  private final class Factory extends ConnectionFactory implements BrokerLink.Connector {
    InProcessBroker broker() {
      return InProcessBroker.this;
    }

    @Override
    public @Nullable String refusal() {
      return host.refusal;
    }

    @Override
    public Connection connect(String name) throws IOException {
      synchronized (host) {
        if (isClosed || isStopped) {
          throw new IOException(
              "the broker in this process is " + (isClosed ? "closed" : "stopped"));
        }
        connections.removeIf(connection -> !connection.isOpen());
        InProcessConnection connection = new InProcessConnection(host, callbacks, name);
        connections.add(connection);
        return connection.face();
      }
    }

    @Override
    public Connection newConnection(
        @Nullable ExecutorService executor, AddressResolver addresses, @Nullable String name)
        throws IOException {
      return connect(String.valueOf(name));
    }
  }
}
