package dev.warren.rabbit.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.concurrent.BackgroundLoop;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes a queue that several processes share, in batches. It is started once. A message has any
 * number of items, such as replies or events.
 *
 * <ul>
 *   <li>B1: A batch has items of one channel, in the order of their arrival. One acknowledgement on
 *       that channel follows after the handler has returned, so no item is acknowledged unhandled.
 *       While a message is postponed, the others are acknowledged one by one.
 *   <li>B2: Items of a channel that closed are dropped unhandled, because the broker redelivers
 *       them. Items of a queue that was deleted are handled, because nobody would redeliver them.
 *   <li>B3: The prefetch of a channel bounds the messages that wait here.
 *   <li>B4: Messages are read on the thread that receives them, while the handler is busy with
 *       earlier ones.
 * </ul>
 *
 * @param <T> the items
 */
public final class BatchConsumer<T> {

  /** The largest number of messages, and about that of items, in a batch. */
  public static final int MOST = 200;

  /**
   * When a batch is complete. It is also complete with the prefetch, because the broker sends no
   * more messages before they are acknowledged.
   *
   * @param maxItems the last message may exceed them
   * @param linger how long its first message waits for others
   */
  public record Size(int maxItems, Duration linger) {
    /** All that has arrived, without a wait. */
    public static final Size AT_ONCE = new Size(MOST, Duration.ZERO);
  }

  private static final Logger log = LoggerFactory.getLogger(BatchConsumer.class);

  /**
   * The broker bounds only the number of messages. So they get an eighth of the heap at their
   * default maximum of 1 MiB, which leaves room for what is read from them.
   */
  private static final int PREFETCH =
      Math.clamp(Runtime.getRuntime().maxMemory() / 8 / (1024 * 1024), 16, MOST);

  /** The largest number of bytes in a batch, which may be one transaction. */
  private static final int MOST_BYTES = 8 * 1024 * 1024;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);
  private static final long POSTPONED_MILLIS = 250;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final ConsumerLifecycle lifecycle;
  private final String queue;
  private final Size size;
  private final BrokerLink.Opener declaration;
  private final Function<WireMessage, List<T>> reader;
  private final UnaryOperator<List<T>> handler;

  private final BlockingDeque<Arrived<T>> arrived = new LinkedBlockingDeque<>();
  private final AtomicInteger unhandled = new AtomicInteger();
  private final BackgroundLoop loop;

  /** The open channels: one, or two for a while after the queue was deleted. */
  private final Set<Source> sources = ConcurrentHashMap.newKeySet();

  /**
   * A message that arrived, or a signal.
   *
   * @param from the channel; null wakes the thread because it is to stop
   * @param items the items in the message that can be read
   * @param bytes the message's size; negative when the channel is to be closed
   */
  private record Arrived<T>(
      BatchConsumer<T>.@Nullable Source from, long tag, List<T> items, int bytes) {

    /** A signal without a message. */
    static <T> Arrived<T> sign(BatchConsumer<T>.@Nullable Source from, int bytes) {
      return new Arrived<>(from, 0, List.of(), bytes);
    }
  }

  /**
   * Creates a consumer that is not started.
   *
   * @param declaration declares the queue, on each connection
   * @param reader never throws
   * @param handler returns the items that it wants again shortly. If it throws, it gets all again
   */
  public BatchConsumer(
      BrokerLink link,
      String queue,
      Size size,
      BrokerLink.Opener declaration,
      Function<WireMessage, List<T>> reader,
      UnaryOperator<List<T>> handler) {
    this.lifecycle = new ConsumerLifecycle(link, queue, this::open);
    this.loop = new BackgroundLoop("warren-consume-" + queue, this::handleNext);
    this.queue = queue;
    this.size = size;
    this.declaration = declaration;
    this.reader = reader;
    this.handler = handler;
  }

  /**
   * Starts consuming.
   *
   * @return completes when the queue exists, or exceptionally if it could not be declared
   */
  public CompletableFuture<Void> start() {
    loop.start();
    return lifecycle.start();
  }

  /** Stops consuming. The handler may finish its batch within {@link #STOP_TIMEOUT}. */
  public void stop() {
    lifecycle.stop();
    loop.stop();
    add(Arrived.sign(null, 0));
    sources.forEach(Source::endPause);
    loop.join(STOP_TIMEOUT);
    Threads.bounded("warren-consume-close", CLOSE_TIMEOUT, () -> sources.forEach(Source::abort));
  }

  /** Messages that arrived and are not acknowledged. */
  public int unhandled() {
    return unhandled.get();
  }

  private void add(Arrived<T> next) {
    arrived.add(next);
    loop.wake();
  }

  // --- on the link's supervisor ------------------------------------------------------------------

  Channel open(Connection connection) throws IOException, TimeoutException {
    declaration.open(connection);
    return Channels.open(connection, this::consume);
  }

  private void consume(Channel channel) throws IOException {
    Source source = new Source(channel);
    sources.add(source);
    try {
      channel.basicQos(PREFETCH);
      channel.basicConsume(queue, false, source);
    } catch (IOException | RuntimeException e) { // without a consumer there is no shutdown signal
      sources.remove(source);
      throw e;
    }
  }

  /** Channels that are open or about to be. */
  int channels() {
    return sources.size();
  }

  // --- on the thread -----------------------------------------------------------------------------

  private void handleNext() throws InterruptedException, IOException {
    Arrived<T> first = loop.poll(arrived);
    if (first == null) {
      return;
    }
    List<Arrived<T>> batch = batchFrom(first);
    Arrived<T> last = batch.get(batch.size() - 1);
    if (last.from() != null && last.bytes() >= 0) {
      handle(last.from(), batch);
    } else if (last.from() != null) {
      last.from().abort();
    }
  }

  /** The next messages of one channel; or, alone, a signal. */
  private List<Arrived<T>> batchFrom(Arrived<T> next) throws InterruptedException {
    List<Arrived<T>> batch = new ArrayList<>();
    batch.add(next);
    long bytes = next.bytes();
    int count = next.items().size();
    Deadline end = Deadline.in(size.linger);
    while (next.bytes() >= 0
        && count < size.maxItems
        && batch.size() < PREFETCH
        && bytes < MOST_BYTES) {
      Arrived<T> more = arrived.poll(end.leftNanos(), TimeUnit.NANOSECONDS);
      if (more == null) {
        break;
      }
      if (more.from() != next.from() || more.bytes() < 0) {
        arrived.addFirst(more); // only this thread removes
        break;
      }
      batch.add(more);
      bytes += more.bytes();
      count += more.items().size();
    }
    return batch;
  }

  private void handle(Source source, List<Arrived<T>> batch)
      throws InterruptedException, IOException {
    try {
      List<T> items = batch.stream().flatMap(one -> one.items().stream()).toList();
      List<T> postponed = new ArrayList<>();
      if (source.isOpen() && (items.isEmpty() || isHandled(source, items, postponed))) {
        if (postponed.isEmpty() && source.postponed.isEmpty()) {
          source.ack(batch.get(batch.size() - 1).tag(), true);
        } else {
          for (Arrived<T> one : batch) {
            settle(source, one, one.items().stream().filter(postponed::contains).toList());
          }
        }
      }
    } finally {
      unhandled.addAndGet(-batch.size());
    }
  }

  /** Acknowledges one message, or lets the rest of its items arrive again. */
  private void settle(Source source, Arrived<T> message, List<T> rest) throws IOException {
    if (rest.isEmpty()) {
      source.postponed.remove(message.tag());
      source.ack(message.tag(), false);
    } else {
      source.postponed.add(message.tag());
      unhandled.incrementAndGet();
      CompletableFuture.delayedExecutor(POSTPONED_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> add(new Arrived<>(source, message.tag(), rest, message.bytes())));
    }
  }

  /**
   * Calls the handler until it returns.
   *
   * @param postponed receives the items that the handler wants again later
   * @return false if the channel closed first, or this stops
   */
  private boolean isHandled(Source source, List<T> items, List<T> postponed)
      throws InterruptedException {
    BooleanSupplier goesOn = () -> !loop.isStopping() && source.isOpen();
    if (!goesOn.getAsBoolean()) {
      return false;
    }
    AtomicBoolean hasFailed = new AtomicBoolean();
    try {
      new RetryLoop(FIRST_PAUSE, LONGEST_PAUSE)
          .on(any -> true)
          .onFirstRetry(e -> {
            hasFailed.set(true);
            log.warn(
                "Failed to handle {} items of {}; trying again until they are handled",
                items.size(),
                queue,
                e);
          })
          .pausingWith(time -> {
            source.pause(time);
            return goesOn.getAsBoolean();
          })
          .run(() -> postponed.addAll(handler.apply(items)));
    } catch (Throwable e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return false;
    }
    if (hasFailed.get()) {
      log.info("Messages of {} are handled again", queue);
    }
    return true;
  }

  // --- on the connection's threads ---------------------------------------------------------------

  /** The consumer on one channel. */
  private final class Source extends ConsumerLifecycle.Consumer {

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Set<Long> postponed = new HashSet<>(); // tags; used by the handler's thread only

    Source(Channel channel) {
      super(lifecycle, channel);
    }

    boolean isOpen() {
      return getChannel().isOpen();
    }

    /** Waits until the channel closes or this stops, up to a limit. */
    void pause(Duration longest) throws InterruptedException {
      ended.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    void endPause() {
      ended.countDown();
    }

    void ack(long tag, boolean withEarlier) throws IOException {
      try {
        getChannel().basicAck(tag, withEarlier);
      } catch (AlreadyClosedException e) {
        log.debug("The channel closed before {} was acknowledged; the broker redelivers", tag);
      }
    }

    void abort() {
      Channels.abortQuietly(getChannel());
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      unhandled.incrementAndGet();
      List<T> items = reader.apply(AmqpMessages.read(properties, body));
      add(new Arrived<>(this, envelope.getDeliveryTag(), items, body.length));
    }

    /** The queue was deleted. The items that arrived before are handled first. */
    @Override
    protected void closeCancelled() {
      add(Arrived.sign(this, -1));
    }

    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException cause) {
      ended.countDown();
      sources.remove(this);
      super.handleShutdownSignal(consumerTag, cause);
    }
  }
}
