package dev.warren.worker.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.BrokerVersion;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.consume.Acknowledgements;
import dev.warren.worker.settle.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel of a {@link SlotConsumer}: turns each message into a {@link Delivery}, and cancels
 * consumers without a redelivery. A new object replaces a lost channel. Thread-safe; the owner's
 * lock orders the calls that start and cancel consumers.
 *
 * <ul>
 *   <li>Q1: the prefetch of a consumer never changes. Each consumer has its own tag: before
 *       RabbitMQ 3.10.9, reusing the tag of a cancelled consumer of a quorum queue crashes the
 *       channel.
 *   <li>Q2: a consumer is cancelled only while no delivery is on its way to it. Otherwise a quorum
 *       queue requeues that delivery and marks it as redelivered, as if a worker had been lost. So
 *       the worker first holds back acknowledgements, until the prefetch is exhausted, or until an
 *       empty queue has sent nothing for {@link #QUIET}.
 *   <li>Q3: the channel is closed {@link #LINGER} after its last acknowledgement. With a quorum
 *       queue, the broker's channel buffers acknowledgements while more than about 30 are not
 *       replicated yet. Closing the channel discards them, and the broker would redeliver tasks
 *       that have run.
 * </ul>
 */
final class ConsumerChannel {

  private static final Logger log = LoggerFactory.getLogger(ConsumerChannel.class);
  private static final AtomicLong ARRIVALS = new AtomicLong();
  private static final AtomicLong TAGS = new AtomicLong();
  private static final Object MARK_OF_DUE = new Object();

  /** The time after which all deliveries from an empty queue have arrived. */
  private static final Duration QUIET = Duration.ofMillis(300);

  /** The time after which the broker has processed all acknowledgements of a channel. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private final SlotConsumer owner;
  private final Channel channel;
  private final Acknowledgements.Ledger ledger;
  private final Consumer<Delivery> deliveries;

  /** The consumers on this channel, by the name of their queue. */
  private final Map<String, QueueConsumer> consumed = new ConcurrentHashMap<>();

  /** The number of consumers that have not ended, plus unsettled deliveries. */
  private final AtomicInteger inUse = new AtomicInteger();

  private final AtomicBoolean closing = new AtomicBoolean();

  // Both are values of System.nanoTime, and are kept up to date only after the owner's stop.
  private volatile long lastArrival = System.nanoTime();
  private volatile long lastUse = System.nanoTime();

  /**
   * @param deliveries receives each delivery at once, on the channel's own thread
   */
  ConsumerChannel(
      SlotConsumer owner,
      Channel channel,
      Acknowledgements.Ledger ledger,
      Consumer<Delivery> deliveries) {
    this.owner = owner;
    this.channel = channel;
    this.ledger = ledger;
    this.deliveries = deliveries;
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  boolean consumes(String source) {
    return consumed.containsKey(source);
  }

  /** Whether all deliveries are settled, and all cancelled consumers have ended. */
  boolean isSettled() {
    return inUse.get() <= consumed.size();
  }

  /** Starts a consumer of a queue. Blocks for calls to the broker; a failure closes the channel. */
  void consume(String source, int prefetch) throws IOException {
    try {
      inUse.incrementAndGet();
      channel.basicQos(prefetch);
      QueueConsumer consumer = new QueueConsumer(source, prefetch);
      consumed.put(source, consumer);
      channel.basicConsume(source, false, consumer.tag, consumer);
    } catch (IOException | RuntimeException e) {
      Channels.abortQuietly(channel); // the broker may know a consumer that this worker does not
      throw e;
    }
  }

  /** Holds back acknowledgements until {@link #cancelAll} releases them (Q2). */
  void prepareToCancel() {
    if (!consumed.isEmpty()) {
      ledger.hold();
    }
    lastArrival = System.nanoTime();
  }

  /** As {@link SlotConsumer#cancel}. */
  boolean cancelAll(boolean now, Predicate<String> isEmpty) {
    if (!isOpen()) {
      consumed.clear();
    } else if (!consumed.isEmpty()) {
      ledger.hold(); // the channel may have been opened meanwhile
      boolean quiet = System.nanoTime() - lastArrival >= QUIET.toNanos();
      for (String source : consumed.keySet()) {
        if (now || isExhausted(source) || (quiet && isEmpty.test(source))) {
          cancel(source);
        }
      }
    }
    if (!consumed.isEmpty()) {
      return false;
    }
    ledger.release();
    return true;
  }

  /**
   * Cancels the consumer of a queue if its prefetch is exhausted (Q2). Blocks for a call.
   *
   * @param before runs just before the consumer is cancelled
   * @return whether the consumer is cancelled
   */
  boolean cancelIfExhausted(String source, Runnable before) {
    ledger.hold();
    try {
      if (!isExhausted(source)) {
        return false;
      }
      before.run();
      cancel(source);
      return true;
    } finally {
      ledger.release();
    }
  }

  private boolean isExhausted(String source) {
    QueueConsumer consumer = consumed.get(source);
    int due = ledger.unacked(MARK_OF_DUE);
    return consumer != null && (consumer.isDue ? due : ledger.unacked() - due) >= consumer.prefetch;
  }

  private void cancel(String source) {
    try {
      QueueConsumer consumer = consumed.remove(source);
      if (consumer != null) {
        channel.basicCancel(consumer.tag);
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to cancel a consumer, which ends with its channel: {}", e.toString());
    }
  }

  /** As {@link SlotConsumer#closeIfUnused}. */
  boolean closeIfUnused() {
    boolean isUsed = inUse.get() > 0 || System.nanoTime() - lastUse < LINGER.toNanos();
    if (!isUsed && closing.compareAndSet(false, true)) {
      Threads.named("warren-retire").newThread(() -> Channels.abortQuietly(channel)).start();
    }
    return !isUsed;
  }

  /**
   * Prepares the channel for a consumer with another prefetch.
   *
   * @return false if the channel still has a consumer or a delivery, or is closing
   */
  boolean reuse(int prefetch) {
    if (!consumed.isEmpty() || inUse.get() > 0 || closing.get()) {
      return false;
    }
    ledger.prefetch(prefetch);
    return true;
  }

  private void unused() {
    if (inUse.decrementAndGet() == 0 && owner.isStopped()) {
      lastUse = System.nanoTime();
    }
  }

  /** Runs on the channel's own thread. */
  private final class QueueConsumer extends DefaultConsumer implements Delivery.Receiver {
    private final String source;
    private final int prefetch;
    private final boolean isDue;
    private final String tag;
    private final AtomicBoolean ended = new AtomicBoolean();

    QueueConsumer(String source, int prefetch) {
      super(channel);
      this.source = source;
      this.prefetch = prefetch;
      this.isDue = !source.equals(owner.queue());
      this.tag = source + '#' + TAGS.incrementAndGet();
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      if (isDue) {
        ledger.delivered(envelope.getDeliveryTag(), MARK_OF_DUE);
      } else {
        ledger.delivered(envelope.getDeliveryTag());
      }
      if (owner.isStopped()) {
        lastArrival = System.nanoTime();
      }
      long arrival = ARRIVALS.incrementAndGet();
      Delivery delivery =
          new Delivery(
              channel,
              ledger,
              envelope,
              properties,
              body,
              new Delivery.Origin(owner.queue(), isDue, arrival, this, owner.pauses));
      inUse.incrementAndGet();
      delivery.done().thenRun(ConsumerChannel.this::unused);
      deliveries.accept(delivery);
    }

    @Override
    public boolean takesNoMore() {
      return owner.suspend(source);
    }

    /** Called after all deliveries. */
    @Override
    public void handleCancelOk(String consumerTag) {
      ended();
    }

    /**
     * Records the end once: the broker's own cancel and its answer to this worker's cancel may
     * cross.
     */
    private void ended() {
      if (ended.compareAndSet(false, true)) {
        unused();
      }
    }

    /**
     * Redeclares a queue that was deleted. After a time-out the broker has requeued this consumer's
     * deliveries, so the channel is closed, as older brokers do: none of them may begin here.
     */
    @Override
    public void handleCancel(String consumerTag) {
      boolean holdsDeliveries = !isSettled();
      consumed.remove(source, this);
      ended();
      if (holdsDeliveries
          && BrokerVersion.cancelsAtTimeOut(channel.getConnection())
          && owner.isLiveQuorumQueue(source)) {
        log.warn(
            "a delivery of queue '{}' has exceeded the broker's consumer_timeout, so its task may run twice; set warren.worker.renew-after below that timeout",
            source);
        Channels.abortQuietly(channel);
      } else {
        log.warn("queue '{}' was deleted; declaring it again", source);
        owner.redeclare();
      }
    }

    /** Reopens a lost channel. After a lost connection, everything reopens by itself. */
    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException cause) {
      if (!owner.isStopped() && !cause.isHardError()) {
        log.warn("a slot's channel was closed: {}", cause.getMessage());
        owner.reopen();
      }
    }
  }
}
