package dev.warren.rabbit;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.consume.BatchConsumer;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the events of all tasks, Warren's and Celery's, in batches. Several processes share the
 * queue; one of them receives the events, and another one continues if it ends. Thread-safe.
 *
 * <ul>
 *   <li>T1: An event is acknowledged after the handler has returned. So the handler may receive an
 *       event twice, and events of different batches in any order.
 *   <li>T2: While the handler throws, it receives the same batch again, with back-off. The queue
 *       keeps the next events, and drops the oldest of too many.
 * </ul>
 *
 * @param <E> an event
 */
public final class TaskEventListener<E> implements AutoCloseable {

  /** Nobody waits for events, so they gather for fewer transactions. */
  private static final BatchConsumer.Size BATCH =
      new BatchConsumer.Size(500, Duration.ofMillis(250));

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final BrokerLink link;
  private final Function<byte[], List<E>> reader;
  private final Consumer<List<E>> handler;
  private final SerialScheduler starter = new SerialScheduler("warren-task-events");
  private @Nullable BatchConsumer<E> consumer; // guarded by this

  /**
   * A listener that is not started.
   *
   * @param reader reads the events of a message. Must not block
   * @param handler handles events, one batch after the other. May block
   */
  public TaskEventListener(
      Broker broker, Function<byte[], List<E>> reader, Consumer<List<E>> handler) {
    this.link = broker.consuming();
    this.reader = reader;
    this.handler = handler;
  }

  /**
   * Listens in the background, on this and each later connection.
   *
   * @param queue gives the name of the queue, the same in all processes. May block. If it throws,
   *     it is called again later
   */
  public void start(Supplier<String> queue) {
    starter.nowAndEvery(PAUSE, () -> consume(queue.get()));
  }

  private synchronized void consume(String queue) {
    if (starter.isShutdown()) {
      return;
    }
    starter.close();
    BrokerLink.Opener declaration =
        connection ->
            Channels.abortQuietly(
                Channels.open(
                    connection, channel -> WorkerTopology.declareTaskEvents(channel, queue)));
    consumer =
        new BatchConsumer<>(
            link,
            queue,
            BATCH,
            declaration,
            message -> reader.apply(message.body()),
            events -> {
              handler.accept(events);
              return List.of();
            });
    var _ = consumer.start();
  }

  /** Stops listening. The handler may finish its batch within 5 s. */
  @Override
  public synchronized void close() {
    starter.close();
    if (consumer != null) {
      consumer.stop();
    }
  }
}
