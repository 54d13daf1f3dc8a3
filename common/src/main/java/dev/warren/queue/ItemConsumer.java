package dev.warren.queue;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.ItemTopology;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Backoff;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Brings items from the broker to the calls that wait for them: the reading half of one end of a
 * queue. Subclasses decide how they get the items.
 *
 * <ul>
 *   <li>N1: An item leaves the queue only for a waiting call. If the call has given up meanwhile
 *       the item is requeued.
 *   <li>N2: A call learns that the queue is empty only from a check that began after the call.
 *   <li>N3: Calls are served in the order of their arrival.
 *   <li>N4: While calls wait, failures are retried without a limit.
 * </ul>
 *
 * All methods except {@link #admit}, {@link #leave} and {@link #close} run on the channel's thread.
 */
abstract class ItemConsumer<T> implements QueueChannel.Owner, AutoCloseable {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final ItemQueue queue;
  private final WireFormat wire;
  private final ItemDeadLetters deadLetters;
  private final QueueChannel channel;

  // Only the channel's thread uses the rest.
  private final Deque<PendingTake<T>> waiting = new ArrayDeque<>();
  private @Nullable ScheduledFuture<?> nextTry;
  private final Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);

  ItemConsumer(Broker broker, ItemQueue queue, WireFormat wire) {
    this.queue = queue;
    this.wire = wire;
    this.deadLetters = new ItemDeadLetters(broker, queue);
    this.channel = new QueueChannel(broker.consuming(), queue.name(), this);
  }

  final ItemQueue queue() {
    return queue;
  }

  final QueueChannel channel() {
    return channel;
  }

  /** Lets a call wait; it must {@link #leave}. */
  final void admit(PendingTake<T> taker) {
    channel.register(taker);
    channel.post(() -> {
      waiting.addLast(taker);
      serve();
    });
  }

  /** Removes a call that has ended. */
  final void leave(PendingTake<T> taker) {
    channel.unregister(taker);
    channel.post(() -> {
      if (waiting.remove(taker)) {
        serve();
      }
    });
  }

  @Override
  public final void close() {
    channel.close();
  }

  // --- for subclasses --------------------------------------------------------------------------

  /** Gets items for the waiting calls, and arranges a later attempt for calls that get none now. */
  abstract void serve(Channel open) throws IOException;

  /** Called when no call waits any more. */
  abstract void rest(Channel open) throws IOException;

  /** Called when an item has left the queue. */
  void received(ItemDelivery delivery) {}

  /** Takes the next item out of the queue; null if it is empty. */
  @Nullable GetResponse get(Channel open) throws IOException {
    return open.basicGet(queue.name(), false);
  }

  /** Called before a call gets its item. */
  abstract void taken(ItemDelivery delivery, PendingTake<T> taker);

  /** Settles a delivery. */
  void settle(ItemDelivery delivery, boolean done) {
    if (done) {
      delivery.ack();
    } else {
      delivery.requeue();
    }
  }

  @Override
  public void declare(Connection connection) throws IOException, TimeoutException {
    ItemTopology.declareItemQueue(connection, queue.name(), queue.settings());
  }

  // --- calls that wait -------------------------------------------------------------------------

  final boolean someoneWaits() {
    return countWaiting() > 0;
  }

  final int countWaiting() {
    waiting.removeIf(PendingTake::isClaimed);
    return waiting.size();
  }

  /**
   * Gives items to the waiting calls. If the queue runs empty, the others learn that, because the
   * check began after them.
   */
  final void handOut(Channel open) throws IOException {
    while (someoneWaits()) {
      GetResponse got = get(open);
      if (got == null) {
        waiting.forEach(PendingTake::sawNothing);
        return;
      }
      hand(new ItemDelivery(open, got.getEnvelope()), got.getProps(), got.getBody());
    }
  }

  /** Serves the waiting calls; rests if there are none. */
  final void serve() {
    channel.attempt(() -> {
      Channel open = channel.openChannel();
      if (someoneWaits()) {
        serve(channel.channel());
        backoff.reset();
      } else if (open != null) {
        rest(open);
      }
      return true;
    });
  }

  /** Serves the waiting calls after a pause. A second request meanwhile does nothing. */
  final void serveIn(Duration pause) {
    if (nextTry == null) {
      nextTry =
          channel.in(
              pause,
              () -> {
                nextTry = null;
                serve();
              });
    }
  }

  @Override
  public final void failed(@Nullable WarrenException refusal) {
    if (refusal != null) {
      waiting.forEach(taker -> taker.fail(refusal));
    } else if (someoneWaits()) {
      serveIn(backoff.next());
    }
  }

  // --- items -----------------------------------------------------------------------------------

  /** Gives an item to the call that waits longest, or requeues it. */
  final void hand(ItemDelivery delivery, BasicProperties properties, byte[] body) {
    received(delivery);
    PendingTake<T> taker = claimFirst();
    if (taker == null) {
      settle(delivery, false);
      return;
    }
    Decoded<Optional<T>> decoded = wire.readItem(AmqpMessages.read(properties, body), queue.type());
    Optional<T> item = decoded.value();
    if (item == null) {
      deadLetters
          .keep(properties, body, decoded)
          .whenComplete((kept, failure) -> refused(delivery, taker, decoded, failure));
    } else {
      taken(delivery, taker); // first: when the call returns, its item has left the queue
      taker.give(item.orElse(null));
    }
  }

  private @Nullable PendingTake<T> claimFirst() {
    for (PendingTake<T> next = waiting.pollFirst(); next != null; next = waiting.pollFirst()) {
      if (next.claim()) {
        return next;
      }
    }
    return null;
  }

  /** Fails the call whose item could not be read. Runs on any thread. */
  private void refused(
      ItemDelivery delivery, PendingTake<T> taker, Decoded<?> why, @Nullable Throwable failure) {
    channel.post(() -> settle(delivery, failure == null));
    String dead = Topology.dead(queue.name());
    String fate =
        failure == null
            ? "it is kept in '%s'".formatted(dead)
            : "it is still in the queue, because it could not be moved to '%s': %s"
                .formatted(dead, ErrorText.of(failure));
    taker.refuse(
        new EncodingException(
            "an item of queue '%s' is not a %s: %s; %s"
                .formatted(queue.name(), queue.type().toCanonical(), why.detail(), fate),
            failure));
  }
}
