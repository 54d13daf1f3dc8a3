package dev.warren.transport;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries commands to workers, and their answers and events back: over RabbitMQ, or by plain calls.
 * Thread-safe. No method blocks unless it says so.
 */
public interface ControlBus extends AutoCloseable {

  /** How often an engine sends the latest change of each queue to the connected workers. */
  Duration PAUSES_REPEATED_EVERY = Duration.ofSeconds(2);

  /** A worker, as it receives commands. */
  interface Listener {
    String name();

    void execute(ControlRequest command);

    /** Takes a revocation or a pause that was sent before the worker listened. */
    void replay(ControlRequest command);

    /** Returns what applies the replayed pauses; null if the worker obeys none. */
    @Nullable Runnable afterPauses();
  }

  /** The way of one program's events. For one thread. */
  interface EventOutlet {
    /**
     * Opens the way if it is not open, and returns whether it is a new one.
     *
     * @throws BrokerUnavailableException if the broker is unavailable or accepts no messages
     * @throws IOException if the broker does not let this user publish events
     */
    default boolean open() throws IOException, TimeoutException {
      return false;
    }

    /** Sends JSON once, without an answer. */
    void publish(String routingKey, String worker, byte[] body) throws IOException;

    /** Closes the way, after what was published. May block. */
    default void close() {}
  }

  /** Cancels tasks on all workers. An id may come from {@link Life#ofRevoked}. */
  void revoke(Collection<String> ids);

  /** Sends a command once. The future fails if it is not known that the command was sent. */
  CompletableFuture<Void> send(ControlRequest command);

  /**
   * Keeps the change of a queue for workers that listen later. Blocks.
   *
   * @throws BrokerUnavailableException if the broker has not accepted it within the timeout
   */
  void keepPause(ControlRequest command, Duration timeout) throws InterruptedException;

  /** Returns the address for answers, which go to this listener. Blocks until it exists. */
  String answerAddress(Consumer<ControlReply> listener);

  /** Gives a worker its commands, until this bus is closed. */
  void obey(Listener worker);

  /** Sends the answer to a command, without retries. */
  void answer(ControlRequest.ReplyTo to, WireMessage answer);

  EventOutlet eventOutlet();

  /**
   * Receives the events of workers about themselves, until the result is closed.
   *
   * @param listening called whenever no later event is missed
   * @param events receives the JSON of each event
   */
  AutoCloseable listenToWorkers(Runnable listening, Consumer<byte[]> events);

  /**
   * Receives the events of tasks in batches, until the result is closed.
   *
   * @param group gives the name under which several processes share the events; may block
   * @param handler may block. While it throws, it gets the same batch again
   */
  <E> AutoCloseable listenToTasks(
      Supplier<String> group, Function<byte[], List<E>> reader, Consumer<List<E>> handler);

  /** Sends what waits, for a few seconds at most, and stops listening. */
  @Override
  void close();
}
