package dev.warren.queue;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.GetResponse;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.ItemTopology;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes items that their callers hold until they report them as done.
 *
 * <ul>
 *   <li>H1: While an item is held, this end consumes {@code <queue>.held}. It starts consuming
 *       before the item leaves the queue, and stops {@link #LINGER} after the last item was
 *       acknowledged. Both are on one channel, so that they end together if this process dies.
 *   <li>H2: This end does not consume {@code <queue>.held} for much longer: for a waiting call it
 *       first checks the queue's length.
 *   <li>H3: The items that the callers hold bound the memory; of an item only its tag is kept.
 *   <li>H4: All items are done if nobody consumes {@code <queue>.held} and, less than {@link
 *       #LINGER} before, no item waited in the queue. Items that waited earlier were then held by
 *       ends that have stopped consuming since, so they were acknowledged. An end that has just
 *       died or closed is the exception. The broker updates the two queues one after the other, so
 *       for a short time its items may be in neither. Therefore callers check twice, some time
 *       apart.
 * </ul>
 *
 * AMQP reports the waiting items and the consumers of a queue, but not the items that consumers
 * hold. The second queue makes these visible.
 */
final class HoldingItemConsumer<T> extends ItemConsumer<T> {

  private static final Logger log = LoggerFactory.getLogger(HoldingItemConsumer.class);

  /** How long an end consumes {@code <queue>.held} after its last item. */
  static final Duration LINGER = Duration.ofMillis(50);

  private static final Duration FIRST_LOOK = Duration.ofMillis(5);
  private static final Duration LONGEST_LOOK = Duration.ofMillis(100);

  // Only the intake's thread uses the rest.
  private final Set<ItemDelivery> unsettled = new HashSet<>();
  private final Map<Thread, Deque<ItemDelivery>> held = new HashMap<>();
  private @Nullable Marker marker;
  private @Nullable ScheduledFuture<?> unmarking; // set while the marker outlives the last item
  private final Backoff looks = new Backoff(FIRST_LOOK, LONGEST_LOOK);

  HoldingItemConsumer(Broker broker, ItemQueue queue, WireFormat wire) {
    super(broker, queue, wire);
  }

  @Override
  public void declare(Connection connection) throws IOException, TimeoutException {
    super.declare(connection);
    ItemTopology.declareHeld(connection, queue().name(), queue().settings());
  }

  @Override
  void serve(Channel open) throws IOException {
    handOut(open);
    unmarkIfIdle();
    if (someoneWaits()) {
      serveIn(looks.next());
    }
  }

  @Override
  @Nullable GetResponse get(Channel open) throws IOException {
    if (marker == null) {
      if (open.messageCount(queue().name()) == 0) {
        return null;
      }
      mark(open);
    }
    return super.get(open);
  }

  @Override
  void rest(Channel open) {
    looks.reset();
  }

  @Override
  void received(ItemDelivery delivery) {
    looks.reset();
    unsettled.add(delivery);
    stayMarked();
  }

  @Override
  void taken(ItemDelivery delivery, PendingTake<T> taker) {
    held.computeIfAbsent(taker.caller(), caller -> new ArrayDeque<>()).addLast(delivery);
  }

  @Override
  void settle(ItemDelivery delivery, boolean done) {
    if (unsettled.remove(delivery)) {
      super.settle(delivery, done);
      unmarkIfIdle();
    }
  }

  @Override
  public void lost() {
    marker = null;
    stayMarked();
    if (!unsettled.isEmpty()) {
      log.warn(
          "queue '{}': the channel is lost; the broker redelivers {} unacknowledged items",
          queue().name(),
          unsettled.size());
      unsettled.clear();
      held.keySet().removeIf(caller -> !caller.isAlive());
    }
  }

  /**
   * Acknowledges the oldest item that a thread holds.
   *
   * @return false if the thread holds none
   */
  boolean done(Thread caller) {
    Deque<ItemDelivery> own = held.get(caller);
    if (own == null) {
      return false;
    }
    ItemDelivery delivery = own.removeFirst();
    if (own.isEmpty()) {
      held.remove(caller);
    }
    if (unsettled.contains(delivery) && delivery.isOpen()) {
      settle(delivery, true);
    } else {
      log.warn(
          "Queue '{}': a finished item was already requeued; the broker redelivers it",
          queue().name());
    }
    return true;
  }

  /** Whether no item waits and no end holds an item right now (H4). */
  boolean isAllDone() throws IOException, TimeoutException {
    Deadline valid = Deadline.in(LINGER);
    Channel open = channel().channel();
    return open.messageCount(queue().name()) == 0
        && open.consumerCount(Topology.held(queue().name())) == 0
        && !valid.hasPassed();
  }

  private void mark(Channel open) throws IOException {
    Marker fresh = new Marker(open);
    fresh.tag = open.basicConsume(Topology.held(queue().name()), false, fresh);
    marker = fresh;
  }

  private void unmarkIfIdle() {
    if (marker != null && unsettled.isEmpty() && unmarking == null) {
      unmarking = channel().in(LINGER, this::unmark);
    }
  }

  private void stayMarked() {
    if (unmarking != null) {
      unmarking.cancel(false);
      unmarking = null;
    }
  }

  private void unmark() {
    Marker current = marker;
    unmarking = null;
    if (current != null && unsettled.isEmpty()) {
      channel()
          .attempt(() -> {
            current.getChannel().basicCancel(current.tag);
            marker = null;
            return true;
          });
    }
  }

  private void deleted(Marker gone) {
    if (gone == marker) {
      marker = null;
      channel()
          .attempt(() -> {
            Channel open = channel().channel();
            declare(open.getConnection());
            if (!unsettled.isEmpty()) {
              mark(open);
            }
            return true;
          });
    }
  }

  /**
   * Shows that this end holds items. Only the consumer's presence matters: it settles no messages.
   */
  private final class Marker extends DefaultConsumer {

    private String tag = ""; // the intake's thread's; getConsumerTag() is known only later

    Marker(Channel channel) {
      super(channel);
    }

    /** The queue was deleted. */
    @Override
    public void handleCancel(String consumerTag) {
      channel().post(() -> deleted(this));
    }
  }
}
