package dev.warren.worker.settle;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.collection.BoundedMaps;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps replies on the broker while their own queues are unavailable. They wait in {@link #QUEUE}
 * for {@link #PAUSE}, go to any worker through {@link Topology#RETRIED_REPLIES}, and are sent
 * again, until {@link #LONGEST} after they were first deferred. All replies share the two queues,
 * and none holds up the others: a reply whose queue is still unavailable returns at once.
 * Thread-safe; never blocks.
 *
 * <ul>
 *   <li>D1: A reply is on the broker, or held unacknowledged by one worker, until it is delivered
 *       or dropped. A crash in between delivers it twice; its reader ignores the second.
 *   <li>D2: There are at most {@link Topology#MOST_DEFERRED_REPLIES} replies with {@link
 *       Topology#MOST_DEFERRED_BYTES} on the broker, and {@value #PREFETCH} in a worker.
 *   <li>D3: The worker that deferred a reply last reports its task to the search for lost tasks.
 * </ul>
 */
final class DeferredReplies {

  static final String QUEUE = Topology.DEFERRED_REPLIES;

  /** How long a reply waits before it is sent again. */
  static final Duration PAUSE = Topology.REPLY_PAUSE;

  /** How long a reply is retried: as long as a client's reply queue outlives its client. */
  static final Duration LONGEST = Topology.REPLY_QUEUE_EXPIRY;

  private static final int PREFETCH = 20;

  /**
   * How long a worker reports a deferred reply: a few rounds, and the three minutes for which
   * dead-lettering can stall after a node has started.
   */
  private static final Duration REMEMBERED = PAUSE.multipliedBy(6).plusMinutes(3);

  private static final String REPLY_TO = "warren_reply_to";
  private static final String UNTIL = "warren_reply_until";
  private static final String TASK = "warren_reply_task";

  private static final Logger log = LoggerFactory.getLogger(DeferredReplies.class);

  private final Broker broker;
  private final ConsumerLifecycle lifecycle;
  private final AtomicLong dropped = new AtomicLong();

  /** When the reply of each task was deferred last; guarded by itself. */
  private final Map<String, Long> deferredAt = BoundedMaps.fifo(Topology.MOST_DEFERRED_REPLIES);

  private final BiFunction<ReplySending.Holder, ReplySending.Reply, CompletableFuture<Void>> sender;

  /**
   * @param sender sends a reply, as {@link ReplySending#start}
   */
  DeferredReplies(
      Broker broker,
      BiFunction<ReplySending.Holder, ReplySending.Reply, CompletableFuture<Void>> sender) {
    this.sender = sender;
    this.broker = broker;
    this.lifecycle =
        new ConsumerLifecycle(broker.consuming(), Topology.RETRIED_REPLIES, this::open);
  }

  /** Starts to send deferred replies again, in the background. */
  void start() {
    lifecycle.start();
  }

  /**
   * Stops consuming; the broker requeues the replies that are held. Blocks for a call to the
   * broker.
   */
  void stop() {
    lifecycle.close();
  }

  Instant now() {
    return broker.clock().instant();
  }

  /** Defers a reply, to be retried until a timestamp. */
  CompletableFuture<PublishOutcome> publish(ReplySending.Reply reply, Instant until) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(reply.message().headers());
    headers.put(REPLY_TO, reply.queue());
    headers.put(UNTIL, until.toEpochMilli());
    headers.put(TASK, reply.taskId());
    return publishTo(QUEUE, reply.message().withHeaders(headers));
  }

  /** Publishes a message to a queue, by itself. */
  CompletableFuture<PublishOutcome> publishTo(String queue, WireMessage message) {
    return broker.publisher().publish(queue, AmqpMessages.properties(message), message.body());
  }

  /** Redeclares the missing queues. */
  void declareAgain() {
    lifecycle.reopen();
  }

  /** Remembers that the reply of a task is deferred. */
  void remember(String taskId) {
    synchronized (deferredAt) {
      deferredAt.remove(taskId); // the newest entry is dropped last
      deferredAt.put(taskId, System.nanoTime());
    }
  }

  /** The tasks among these whose replies are deferred. */
  Set<String> heldOf(Set<String> ids) {
    Set<String> held = new LinkedHashSet<>();
    long now = System.nanoTime();
    synchronized (deferredAt) {
      deferredAt.values().removeIf(timestamp -> now - timestamp >= REMEMBERED.toNanos());
      deferredAt.keySet().stream().filter(ids::contains).forEach(held::add);
    }
    return held;
  }

  /** Logs and counts a reply that is dropped. */
  void dropped(ReplySending.Reply reply, String why) {
    log.warn(
        "Dropped the reply of task {} to '{}': {}; {} dropped in all",
        reply.taskId(),
        OneLine.of(reply.queue()),
        why,
        dropped.incrementAndGet());
  }

  // --- on the link's supervisor ----------------------------------------------------------------

  private @Nullable Channel open(Connection connection) throws IOException, TimeoutException {
    try {
      Topology.declareDeferredReplies(connection);
    } catch (AccessRefusedException e) {
      // A pool's own processes may lack the permission to use shared queues.
      log.info("Replies are dropped when their queue is unavailable for 30 s: {}", e.getMessage());
      return null;
    }
    Channel before = lifecycle.channel();
    if (before != null && before.isOpen()) {
      return before; // only the queues were missing
    }
    broker.requirePublishing();
    return Channels.open(
        connection,
        fresh -> {
          fresh.basicQos(PREFETCH);
          fresh.basicConsume(Topology.RETRIED_REPLIES, false, new Retries(fresh));
        });
  }

  /** Runs on the channel's own thread. */
  private final class Retries extends ConsumerLifecycle.Consumer {

    Retries(Channel channel) {
      super(lifecycle, channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      WireMessage message = AmqpMessages.read(properties, body);
      ReplySending.Reply reply = reply(message);
      if (reply == null) {
        log.warn("Dropped a message of '{}' that is not a reply", Topology.RETRIED_REPLIES);
        ack(envelope.getDeliveryTag());
        return;
      }
      remember(reply.taskId()); // this worker holds it now
      sender
          .apply(getChannel()::isOpen, reply)
          .whenComplete((done, failure) -> {
            if (failure != null) {
              log.error(
                  "Dropped the reply of task {}, which cannot be sent", reply.taskId(), failure);
            }
            ack(envelope.getDeliveryTag());
          });
    }

    private void ack(long tag) {
      try {
        getChannel().basicAck(tag, false);
      } catch (IOException | AlreadyClosedException e) {
        log.debug(
            "The channel closed before a deferred reply was acknowledged; the broker redelivers it");
      }
    }
  }

  private static ReplySending.@Nullable Reply reply(WireMessage message) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.remove("x-death");
    headers.keySet().removeIf(name -> name.startsWith("x-first-death-"));
    headers.keySet().removeIf(name -> name.startsWith("x-last-death-"));
    headers.remove("x-delivery-count");
    return headers.remove(REPLY_TO) instanceof String queue
            && headers.remove(UNTIL) instanceof Number until
            && headers.remove(TASK) instanceof String task
            && AmqpMessages.fitsShortString(queue)
        ? new ReplySending.Reply(
            queue,
            message.withHeaders(headers),
            task,
            Instant.ofEpochMilli(until.longValue()),
            false)
        : null;
  }
}
