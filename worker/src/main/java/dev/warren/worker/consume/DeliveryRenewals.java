package dev.warren.worker.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.worker.settle.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects long-running tasks from the broker's {@code consumer_timeout} (30 min by default). After
 * that timeout the broker would close their channel and redeliver them to another worker while they
 * still run.
 *
 * <p>The worker publishes a copy of the message to a queue that only this worker consumes. When the
 * copy arrives, it replaces the old delivery, which the worker acknowledges. The broker has at
 * least one of the two at any time. If the worker is lost, its queue loses its consumer, and the
 * broker moves the copies to the task queue's {@code .due}. Each copy counts the lost worker. The
 * same move records the start of a last attempt. Thread-safe.
 *
 * @see <a href="https://www.rabbitmq.com/docs/consumers#acknowledgement-timeout">RabbitMQ: delivery
 *     acknowledgement timeout</a>
 */
public final class DeliveryRenewals {

  private static final Logger log = LoggerFactory.getLogger(DeliveryRenewals.class);

  /** Header of a copy that identifies its delivery. */
  private static final String TICKET = "warren_renewal";

  private static final Duration FLUSH_POLL = Duration.ofMillis(10);

  /**
   * A copy that waits for a second in this worker's queue counts as that of a lost worker. So only
   * as many are on their way as the broker delivers at once.
   */
  private static final int MAX_MOVING = 32;

  /**
   * The consumers of this worker's queue must have room for all its tasks. A quorum queue would cut
   * an unlimited prefetch to 2,000, and the further copies would run as those of a lost worker.
   */
  private static final int MAX_PREFETCH = 65_535;

  private static final int CONSUMERS = 4;

  private final Semaphore moves = new Semaphore(MAX_MOVING);
  private final Broker broker;
  private final Duration after;
  private final Map<String, OwnQueue> queues = new HashMap<>(); // guarded by this

  /** A queue that only this worker consumes, for copies of the messages of one task queue. */
  private record OwnQueue(String name, Channel channel) {}

  /** A copy on its way. {@code moved} completes with whether it has replaced the delivery. */
  private record Move(Delivery delivery, Channel channel, CompletableFuture<Boolean> moved) {}

  private final Map<String, Move> expected = new ConcurrentHashMap<>();

  /** Unsettled deliveries whose message left the task queue. Written by the channels' threads. */
  private final Set<Delivery> renewed = ConcurrentHashMap.newKeySet();

  /**
   * @param after the time after which an unsettled delivery is renewed
   */
  public DeliveryRenewals(Broker broker, Duration after) {
    this.broker = broker;
    this.after = after;
  }

  /** Renews the deliveries that are old enough. Blocks for calls to the broker. */
  public void renew(Iterable<Delivery> running) throws InterruptedException {
    Set<Delivery> moving =
        expected.values().stream().map(Move::delivery).collect(Collectors.toSet());
    for (Delivery delivery : running) {
      if (delivery.isHeldFor(after) && delivery.canBeCopied() && !moving.contains(delivery)) {
        moves.acquire();
        try {
          var _ = renew(delivery).whenComplete((_, _) -> moves.release());
        } catch (IOException | TimeoutException | RuntimeException e) {
          moves.release();
          log.warn(
              "Failed to renew the delivery of task {}; trying again later: {}",
              taskId(delivery),
              e.toString());
        }
      }
    }
  }

  private CompletableFuture<Void> renew(Delivery delivery) throws IOException, TimeoutException {
    if (!delivery.leavesNoRoom()) { // with several queues, or an empty one
      log.debug(
          "Failed to pause the consumer of task {}; the broker may deliver one more task",
          taskId(delivery));
    }
    return move(delivery)
        .moved
        .thenAccept(isMoved -> {
          if (isMoved) {
            log.info("Renewed the delivery of long-running task {}", taskId(delivery));
          } else if (delivery.isOpen()) {
            log.warn(
                "Failed to renew the delivery of task {}; trying again later", taskId(delivery));
          }
        });
  }

  /**
   * Moves a message to this worker's queue, and waits until the broker has only that copy. Returns
   * false if it has failed.
   */
  public boolean recordStart(Delivery delivery) throws InterruptedException {
    moves.acquire();
    Deadline end = Deadline.in(broker.settings().confirmTimeout());
    try {
      Move move = move(delivery);
      if (!move.moved.get(end.leftNanos(), TimeUnit.NANOSECONDS)) {
        return false;
      }
      while (!delivery.flushMove() && !end.hasPassed()) {
        Thread.sleep(FLUSH_POLL.toMillis());
      }
      move.channel.basicQos(0); // a round trip behind the acknowledgement, on the same connection
      return true;
    } catch (IOException | TimeoutException | ExecutionException | RuntimeException e) {
      log.warn(
          "Failed to move task {} to this worker's queue warren.running.*: {}",
          taskId(delivery),
          ErrorText.of(e));
      return false;
    } finally {
      moves.release();
    }
  }

  private synchronized Move move(Delivery delivery) throws IOException, TimeoutException {
    OwnQueue own = queue(delivery.queue());
    String ticket = UUID.randomUUID().toString();
    Map<String, Object> headers = delivery.lossHeaders(1);
    headers.put(TICKET, ticket);
    headers.put(WireFormat.RECORDED_IN, own.name());
    if (delivery.history().recordFailures() > 0) {
      headers.put(WireFormat.RECORD_FAILURES, 0);
    }
    Move move = new Move(delivery, own.channel(), new CompletableFuture<>());
    expected.put(ticket, move);
    var _ =
        move.moved
            .completeOnTimeout(
                false, broker.settings().confirmTimeout().toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete((_, _) -> expected.remove(ticket));
    broker
        .publisher()
        .publish(own.name(), delivery.copy(headers), delivery.message().body())
        .whenComplete((outcome, failure) -> {
          if (outcome != PublishOutcome.ACCEPTED && expected.remove(ticket) != null) {
            move.moved.complete(false);
          }
        });
    return move;
  }

  /** The unsettled deliveries whose message is in a queue of this worker. Thread-safe. */
  public Set<Delivery> renewed() {
    return renewed;
  }

  private OwnQueue queue(String taskQueue) throws IOException, TimeoutException {
    OwnQueue own = queues.get(taskQueue);
    if (own == null || !own.channel().isOpen()) {
      own = open(taskQueue);
      queues.put(taskQueue, own);
    }
    return own;
  }

  /**
   * Opens a queue with a new name, because the messages of the previous queue are on their way to
   * other workers.
   */
  private OwnQueue open(String taskQueue) throws IOException, TimeoutException {
    String name = Topology.newRunningQueue();
    Channel channel =
        Channels.open(
            broker.consuming().connection(),
            fresh -> {
              Topology.declareRunning(fresh, name, taskQueue);
              fresh.basicQos(MAX_PREFETCH);
              for (int i = 0; i < CONSUMERS; i++) {
                fresh.basicConsume(name, false, new Arrivals(fresh));
              }
            });
    channel.addShutdownListener(cause -> {
      expected.values().stream() // another worker receives and settles these copies
          .filter(move -> move.channel.equals(channel))
          .forEach(move -> move.moved.complete(false));
      if (broker.consuming().isClosedByBroker(cause)) {
        declareCloseMarker(name);
      }
    });
    return new OwnQueue(name, channel);
  }

  /** Tells the other workers, on the next connection, that this one is not lost. Never blocks. */
  private void declareCloseMarker(String runningQueue) {
    BrokerLink link = broker.consuming();
    var unused =
        link.keepOpen(
            new BrokerLink.Opener() {
              @Override
              public void open(Connection connection) throws IOException, TimeoutException {
                Topology.declareCloseMarker(connection, runningQueue);
                link.forget(this);
              }
            });
  }

  private static @Nullable String taskId(Delivery delivery) {
    return WireFormat.taskId(delivery.message());
  }

  /** Runs on the channel's own thread. */
  private final class Arrivals extends DefaultConsumer {

    Arrivals(Channel channel) {
      super(channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body)
        throws IOException {
      Move move = expected.remove(String.valueOf(properties.getHeaders().get(TICKET)));
      boolean isMoved = move != null && move.delivery.moveTo(getChannel(), envelope);
      if (move != null && isMoved) {
        Delivery delivery = move.delivery;
        if (renewed.add(delivery)) {
          delivery.done().whenComplete((done, failure) -> renewed.remove(delivery));
        }
      } else {
        getChannel().basicAck(envelope.getDeliveryTag(), false); // settled, or still held
      }
      if (move != null) {
        move.moved.complete(isMoved);
      }
    }

    /** Closes the channel of a deleted queue; the next renewal creates a new one. */
    @Override
    public void handleCancel(String consumerTag) {
      Channels.abortQuietly(getChannel());
    }
  }
}
