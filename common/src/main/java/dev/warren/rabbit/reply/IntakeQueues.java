package dev.warren.rabbit.reply;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Connection;
import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.consume.BatchConsumer;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The intake and the queue of requests, as an engine consumes them. Thread-safe. */
public final class IntakeQueues {

  private final Broker broker;
  private final String intake;
  private final QueueType type;

  /**
   * Creates the queues' handle, without touching the broker.
   *
   * @param type the type of new queues
   */
  public IntakeQueues(Broker broker, QueueType type) {
    this.broker = broker;
    this.intake = broker.settings().intake();
    this.type = type;
  }

  /**
   * Declares the queues, so that clients can send tasks. Blocks for a few calls.
   *
   * @throws WarrenException if the broker is away, or refuses
   */
  public void declare() {
    onTheBroker(connection -> IntakeTopology.declare(connection, intake, type));
  }

  /** As {@link IntakeTopology#claim}. Blocks and throws as {@link #declare}. */
  public void claim(String store, boolean mayTakeOver) {
    onTheBroker(connection ->
        IntakeTopology.claim(
            connection, intake, store, mayTakeOver && !wouldInheritTasks(connection)));
  }

  /** An application's worker would run the tasks that another store has left in its queue. */
  private boolean wouldInheritTasks(Connection connection) throws IOException, TimeoutException {
    return broker.ownEngine().exists()
        && QueueInspection.counts(connection, List.of(broker.settings().defaultQueue())).stream()
            .anyMatch(count -> count.ready() > 0);
  }

  private void onTheBroker(BrokerLink.Opener declaration) {
    try {
      declaration.open(broker.consuming().connection());
    } catch (IOException | TimeoutException | AlreadyClosedException e) {
      if (ChannelErrors.isRefused(e)) {
        throw new AccessRefusedException(ErrorText.of(e), e);
      }
      throw new BrokerUnavailableException(
          "failed to declare queue '" + intake + "': " + ErrorText.of(e), e);
    }
  }

  /**
   * Returns a consumer of the intake or of the requests, which only consumes while the queue is
   * that of a store.
   *
   * @param reader the items of a message; never throws
   * @param handler gets the same items again if it throws
   */
  public <T> BatchConsumer<T> consumer(
      String queue,
      String store,
      Function<WireMessage, List<T>> reader,
      Consumer<List<T>> handler) {
    return new BatchConsumer<>(
        broker.consuming(),
        queue,
        BatchConsumer.Size.AT_ONCE,
        connection -> {
          IntakeTopology.declare(connection, intake, type);
          IntakeTopology.claim(connection, intake, store, false);
        },
        reader,
        items -> {
          handler.accept(items);
          return List.of();
        });
  }
}
