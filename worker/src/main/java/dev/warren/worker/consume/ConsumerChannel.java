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
import dev.warren.time.Deadline;
import dev.warren.worker.settle.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One channel of a {@link ConsumerGroup}: turns each message into a {@link Delivery}, and cancels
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
 *   <li>Q4: the channel has at most one consumer of the task queue, and one of its {@code .due}.
 *       Amazon MQ closes a connection for the eleventh consumer on a channel.
 * </ul>
 */
final class ConsumerChannel {

  private static final Logger log = LoggerFactory.getLogger(ConsumerChannel.class);
  private static final AtomicLong ARRIVALS = new AtomicLong();
  private static final AtomicLong TAGS = new AtomicLong();

  /** The time after which all deliveries from an empty queue have arrived. */
  private static final Duration QUIET = Duration.ofMillis(300);

  /** The time after which the broker has processed all acknowledgements of a channel. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private final ConsumerGroup owner;
  private final Channel channel;
  private final Acknowledgements.Ledger ledger;
  private final Set<QueueConsumer> consumers = ConcurrentHashMap.newKeySet();

  /** The number of consumers to which deliveries may still come, cancelled or not. */
  private final AtomicInteger live = new AtomicInteger();

  private final AtomicInteger unsettled = new AtomicInteger();
  private final AtomicBoolean closing = new AtomicBoolean();

  private int nextPrefetch; // of consumers that start; guarded by the owner

  private volatile long lastUse = System.nanoTime();

  ConsumerChannel(ConsumerGroup owner, Channel channel, Acknowledgements.Ledger ledger) {
    this.owner = owner;
    this.channel = channel;
    this.ledger = ledger;
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  Optional<QueueConsumer> consumer(String source) {
    return consumers.stream().filter(one -> one.source.equals(source)).findAny();
  }

  boolean has(QueueConsumer consumer) {
    return consumers.contains(consumer);
  }

  /** Starts a consumer of a queue. Blocks for calls to the broker; a failure closes the channel. */
  void consume(String source, int prefetch, PrefetchWindow window) throws IOException {
    try {
      live.incrementAndGet();
      if (prefetch != nextPrefetch) {
        channel.basicQos(prefetch);
        nextPrefetch = prefetch;
      }
      QueueConsumer consumer = new QueueConsumer(source, prefetch, window);
      consumers.add(consumer);
      channel.basicConsume(source, false, consumer.tag, consumer);
    } catch (IOException | RuntimeException e) {
      Channels.abortQuietly(channel); // the broker may know a consumer that this worker does not
      throw e;
    }
  }

  /** Holds back acknowledgements until {@link #cancelAll} releases them (Q2). */
  void prepareToCancel() {
    if (!consumers.isEmpty()) {
      ledger.hold();
    }
    consumers.forEach(one -> one.lastArrival = System.nanoTime());
    lastUse = System.nanoTime();
  }

  /** As {@link ConsumerGroup#cancel}. */
  boolean cancelAll(boolean now, Predicate<String> isEmpty) {
    if (!isOpen()) {
      consumers.clear();
    } else if (!consumers.isEmpty()) {
      ledger.hold(); // the channel may have been opened meanwhile
      for (QueueConsumer consumer : consumers) {
        if (now || isExhausted(consumer) || isIdle(consumer, isEmpty)) {
          cancel(consumer);
        }
      }
    }
    if (!consumers.isEmpty()) {
      return false;
    }
    ledger.release();
    return true;
  }

  /**
   * Cancels a consumer if no delivery is on its way (Q2), or if its {@link QueueConsumer#drain} has
   * timed out. Blocks for calls.
   *
   * @param isEmpty whether a queue has no waiting messages
   * @param before runs just before the consumer is cancelled
   * @return whether the consumer is cancelled
   */
  boolean tryCancel(QueueConsumer consumer, Predicate<String> isEmpty, Runnable before) {
    ledger.hold();
    try {
      Deadline drainEnd = consumer.drainEnd;
      boolean isLate = drainEnd != null && drainEnd.hasPassed();
      if (!isLate && !isExhausted(consumer) && !isIdle(consumer, isEmpty)) {
        return false;
      }
      before.run();
      cancel(consumer);
      return true;
    } finally {
      releaseUnlessDraining();
    }
  }

  private void releaseUnlessDraining() {
    if (consumers.stream().noneMatch(QueueConsumer::isDraining)) {
      ledger.release();
    }
  }

  private boolean isExhausted(QueueConsumer consumer) {
    return ledger.unacked(consumer) >= consumer.prefetch;
  }

  /** The last message may have left the queue while the broker was asked. */
  private static boolean isIdle(QueueConsumer consumer, Predicate<String> isEmpty) {
    return consumer.isQuiet() && isEmpty.test(consumer.source) && consumer.isQuiet();
  }

  private void cancel(QueueConsumer consumer) {
    try {
      if (consumers.remove(consumer)) {
        channel.basicCancel(consumer.tag);
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Failed to cancel a consumer, which ends with its channel: {}", e.toString());
    }
  }

  /** As {@link ConsumerGroup#closeIfUnused}. A renewed delivery has left this channel. */
  boolean closeIfUnused() {
    if (live.get() > 0 || (unsettled.get() > 0 && ledger.unacked() > 0)) {
      lastUse = System.nanoTime();
    }
    boolean isUsed = System.nanoTime() - lastUse < LINGER.toNanos();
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
    if (!consumers.isEmpty() || live.get() > 0 || unsettled.get() > 0 || closing.get()) {
      return false;
    }
    ledger.prefetch(prefetch);
    return true;
  }

  /** One consumer, as the broker counts it. Its handlers run on the channel's own thread. */
  final class QueueConsumer extends DefaultConsumer implements Delivery.Receiver {

    private final String source;
    private final int prefetch;
    private final boolean isDue;
    private final String tag;
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final PrefetchWindow window;
    private volatile long lastArrival = System.nanoTime();
    private volatile @Nullable Deadline drainEnd; // written under the owner's lock

    private QueueConsumer(String source, int prefetch, PrefetchWindow window) {
      super(channel);
      this.source = source;
      this.prefetch = prefetch;
      this.window = window;
      this.isDue = !source.equals(owner.queue());
      this.tag = source + '#' + TAGS.incrementAndGet();
    }

    String source() {
      return source;
    }

    /** Lets {@link #tryCancel} hold back acknowledgements until it has cancelled this consumer. */
    void drain() {
      drainEnd = Deadline.in(RetiringConsumers.DELIVERY_TIMEOUT);
    }

    boolean isDraining() {
      return drainEnd != null;
    }

    boolean isQuiet() {
      return System.nanoTime() - lastArrival >= QUIET.toNanos();
    }

    /** Returns how many more deliveries the broker may send. */
    int room() {
      return Math.max(0, prefetch - held.get());
    }

    int prefetch() {
      return prefetch;
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      ledger.delivered(envelope.getDeliveryTag(), this);
      lastArrival = System.nanoTime();
      long arrival = ARRIVALS.incrementAndGet();
      Delivery delivery =
          new Delivery(
              channel,
              ledger,
              envelope,
              properties,
              body,
              new Delivery.Origin(owner.queue(), isDue, arrival, this, owner.parts.pauses()));
      count(1);
      window.received(delivery, this);
      var _ = delivery.done().thenRun(() -> count(-1));
      owner.parts.deliveries().accept(delivery);
    }

    private void count(int deliveries) {
      held.addAndGet(deliveries);
      unsettled.addAndGet(deliveries);
    }

    @Override
    public boolean takesNoMore() {
      return owner.suspend(this);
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
        live.decrementAndGet();
      }
    }

    /**
     * Redeclares a queue that was deleted. After a time-out the broker has requeued this consumer's
     * deliveries, so the channel is closed, as older brokers do: none of them may begin here.
     */
    @Override
    public void handleCancel(String consumerTag) {
      consumers.remove(this);
      ended();
      if (isDraining()) {
        releaseUnlessDraining();
      }
      if (held.get() > 0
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
      if (!owner.isStopped() && !cause.isHardError() && closing.compareAndSet(false, true)) {
        log.warn("a channel of queue '{}' was closed: {}", owner.queue(), cause.getMessage());
        owner.reopen();
      }
    }
  }
}
