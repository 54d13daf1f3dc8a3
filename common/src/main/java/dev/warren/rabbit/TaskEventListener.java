package dev.warren.rabbit;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.concurrent.BackgroundLoop;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.consume.ConsumerLifecycle;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the events of all tasks, Warren's and Celery's, in batches. Several processes share the
 * queue; one of them receives the events, and another one continues if it ends. Thread-safe.
 *
 * <ul>
 *   <li>T1: An event is acknowledged after the handler has returned. So the handler may receive an
 *       event twice, and events of different batches in any order.
 *   <li>T2: While the handler throws, it receives the same batch again, with back-off. The queue
 *       keeps the next events, and drops the oldest of too many.
 *   <li>T3: The prefetch bounds the messages that wait here. A batch is complete when it has that
 *       many messages, because the broker sends no more before they are acknowledged.
 * </ul>
 *
 * @param <E> an event
 */
public final class TaskEventListener<E> implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(TaskEventListener.class);

  private static final int BATCH = 500;

  /** A message of Warren's workers has up to 100 events. */
  private static final int PREFETCH = 100;

  private static final Duration BATCH_TIME = Duration.ofMillis(250);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final Supplier<String> queue;
  private final Function<byte[], List<E>> reader;
  private final Consumer<List<E>> handler;
  private final ConsumerLifecycle lifecycle;
  private final BackgroundLoop loop = new BackgroundLoop("warren-task-events", this::handleNext);
  private final BlockingQueue<Arrived<E>> arrived = new LinkedBlockingQueue<>();
  private volatile @Nullable String name; // of the queue; written by the loop

  /** The events of one message. */
  private record Arrived<E>(Channel channel, long tag, List<E> events) {}

  /**
   * A listener that is not started.
   *
   * @param queue gives the name of the queue, the same in all processes. May block. If it throws,
   *     it is called again later
   * @param reader reads the events of a message. Must not block
   * @param handler handles events, one batch after the other. May block
   */
  public TaskEventListener(
      Broker broker,
      Supplier<String> queue,
      Function<byte[], List<E>> reader,
      Consumer<List<E>> handler) {
    this.queue = queue;
    this.reader = reader;
    this.handler = handler;
    this.lifecycle = new ConsumerLifecycle(broker.consuming(), "the events of tasks", this::open);
  }

  /** Listens in the background, on this and each later connection. */
  public void start() {
    loop.start();
  }

  /** Stops listening. The handler may finish its batch within 5 s. */
  @Override
  public void close() {
    lifecycle.stop();
    loop.stop();
    loop.join(STOP_TIMEOUT);
    lifecycle.close();
  }

  private Channel open(Connection connection) throws IOException, TimeoutException {
    String shared = String.valueOf(name);
    return Channels.open(
        connection,
        fresh -> {
          WorkerTopology.declareTaskEvents(fresh, shared);
          fresh.basicQos(PREFETCH);
          fresh.basicConsume(shared, false, new EventConsumer(fresh));
        });
  }

  // --- on the loop's thread ----------------------------------------------------------------------

  private void handleNext() throws InterruptedException {
    if (name == null) {
      retrying("find its queue", () -> name = queue.get());
      if (!loop.isStopping()) {
        lifecycle.start();
      }
    }
    List<E> events = new ArrayList<>();
    Map<Channel, Long> tags = new LinkedHashMap<>();
    int messages = 0;
    Deadline end = Deadline.in(BATCH_TIME);
    while (events.size() < BATCH && messages < PREFETCH && !end.hasPassed()) {
      Arrived<E> next = arrived.poll(end.leftNanos(), TimeUnit.NANOSECONDS);
      if (next != null) {
        events.addAll(next.events());
        tags.put(next.channel(), next.tag());
        messages++;
      }
    }
    if (events.isEmpty() || retrying("store events", () -> handler.accept(events))) {
      tags.forEach(TaskEventListener::acknowledge);
    }
  }

  /** Repeats a job until it succeeds. Returns false if the listener stops first. */
  private boolean retrying(String what, Runnable job) throws InterruptedException {
    if (loop.isStopping()) {
      return false;
    }
    try {
      new RetryLoop(FIRST_PAUSE, LONGEST_PAUSE)
          .onFirstRetry(
              e -> log.warn("The observer of tasks failed to {}; retrying: {}", what, e.toString()))
          .pausingWith(time -> Threads.sleep(time) && !loop.isStopping())
          .run(job::run);
      return true;
    } catch (RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return false;
    }
  }

  private static void acknowledge(Channel channel, long tag) {
    try {
      channel.basicAck(tag, true);
    } catch (IOException | AlreadyClosedException e) {
      log.debug("The channel closed before {} was acknowledged; the broker redelivers", tag);
    }
  }

  // --- on the connection's threads ---------------------------------------------------------------

  private final class EventConsumer extends ConsumerLifecycle.Consumer {

    EventConsumer(Channel channel) {
      super(lifecycle, channel);
    }

    @Override
    public void handleDelivery(
        String consumerTag, Envelope envelope, BasicProperties properties, byte[] body) {
      arrived.add(new Arrived<>(getChannel(), envelope.getDeliveryTag(), reader.apply(body)));
    }

    /** The broker redelivers what waits here. */
    @Override
    public void handleShutdownSignal(String consumerTag, ShutdownSignalException cause) {
      arrived.removeIf(one -> one.channel() == getChannel());
      super.handleShutdownSignal(consumerTag, cause);
    }
  }
}
