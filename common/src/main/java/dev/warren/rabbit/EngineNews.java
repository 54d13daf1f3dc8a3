package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the other engines of a store which tasks have ended, so that their callers need not wait
 * for a poll. Any of these messages may be lost. Thread-safe; never blocks.
 *
 * <p>An engine with waiting callers asks all others for the ends, every few seconds. So a single
 * engine, or a store whose results nobody awaits, sends no message for a task.
 */
@NullMarked
public final class EngineNews implements AutoCloseable {
  private static final Duration ASK_EVERY = Duration.ofSeconds(10);
  private static final Duration TELL_FOR = ASK_EVERY.multipliedBy(3);
  private static final Logger log = LoggerFactory.getLogger(EngineNews.class);

  private final String exchange;
  private final Consumer<List<UUID>> ends;
  private final ConsumerLifecycle lifecycle;
  private final ControlPublisher toAll;
  private final TaskSender toOne;
  private final Map<String, Deadline> listeners = new ConcurrentHashMap<>(); // by their queues
  private volatile @Nullable String queue; // written by the link's thread
  private volatile Deadline asked = Deadline.in(Duration.ZERO); // a race only asks twice

  /**
   * Begins to listen, in the background.
   *
   * @param ends receives the ids of tasks that have ended, or none if any task may have; must not
   *     block
   */
  public EngineNews(Broker broker, WireFormat wire, String store, Consumer<List<UUID>> ends) {
    this.exchange = "warren.workers.engines." + store;
    this.ends = ends;
    this.toAll = new ControlPublisher(broker);
    this.toOne = new TaskSender(broker, wire);
    this.lifecycle = new ConsumerLifecycle(broker.consuming(), "the ends of tasks", this::open);
    var _ = lifecycle.start();
  }

  /** Notes that callers of this engine wait for tasks. */
  public void awaited() {
    String own = queue;
    if (own != null && asked.hasPassed()) {
      asked = Deadline.in(ASK_EVERY);
      var _ = toAll.publish(exchange, "", () -> message(own, List.of()));
    }
  }

  /** Tells the engines that have asked. */
  public void ended(List<UUID> tasks) {
    listeners.values().removeIf(Deadline::hasPassed);
    if (!tasks.isEmpty()) {
      listeners.keySet().forEach(listener -> tell(listener, tasks));
    }
  }

  private void tell(String listener, List<UUID> tasks) {
    var _ = toOne.sendTransient(listener, message(null, tasks));
  }

  private static WireMessage message(@Nullable String replyTo, List<UUID> tasks) {
    String lines = tasks.stream().map(UUID::toString).collect(Collectors.joining("\n"));
    return new WireMessage(
        "text/plain", null, null, replyTo, Map.of(), lines.getBytes(StandardCharsets.UTF_8));
  }

  private void heard(@Nullable String asking, byte[] body) {
    if (asking == null) {
      ends.accept(new String(body, StandardCharsets.UTF_8).lines().map(UUID::fromString).toList());
    } else if (!asking.equals(queue) && asking.startsWith(WorkerTopology.ENDS_OF_TASKS)) {
      Deadline before = listeners.put(asking, Deadline.in(TELL_FOR));
      if (before == null || before.hasPassed()) {
        tell(asking, List.of()); // its task may have ended a moment ago
      }
    }
  }

  private @Nullable Channel open(Connection connection) throws IOException, TimeoutException {
    try {
      return Channels.open(
          connection,
          fresh -> {
            String own = WorkerTopology.declareEndsOfTasks(fresh, exchange);
            lifecycle.listen(fresh, own, this::handle);
            asked = Deadline.in(Duration.ZERO);
            queue = own;
          });
    } catch (IOException e) {
      if (!ChannelErrors.isRefused(e)) {
        throw e;
      }
      log.warn(
          "Results that another engine records arrive up to 0.5 s late: this user may not use the names that begin with 'warren.workers.'. Grant that, and restart");
      return null;
    }
  }

  /** Stops listening. Blocks for a call to the broker. */
  @Override
  public void close() {
    lifecycle.close();
    toAll.close();
  }

  private void handle(BasicProperties properties, byte[] body) {
    try {
      heard(properties.getReplyTo(), body);
    } catch (RuntimeException e) {
      log.debug("Dropped a message that is not of an engine", e);
    }
  }
}
