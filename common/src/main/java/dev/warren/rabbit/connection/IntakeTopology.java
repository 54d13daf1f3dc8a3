package dev.warren.rabbit.connection;

import com.rabbitmq.client.Connection;
import dev.warren.QueueType;
import dev.warren.WarrenException.TopologyMismatchException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * The queues between clients and the engines of one store.
 *
 * <table>
 * <caption>Queues</caption>
 * <tr><td>{@code <intake>}</td><td>new tasks, for one engine at a time, which keeps their order; a full queue rejects publishes</td></tr>
 * <tr><td>{@code <intake>.requests}</td><td>questions and orders, which expire when their caller has given up</td></tr>
 * <tr><td>{@code <intake>.owner}</td><td>no messages; an argument names the store, and the broker refuses to declare it with another</td></tr>
 * </table>
 */
public final class IntakeTopology {

  /** How long a client waits for the answer to a request. */
  public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  private static final int MOST_MESSAGES = 1_000_000;
  private static final long MOST_BYTES = 1024L * 1024 * 1024;

  private IntakeTopology() {}

  /** The queue of requests. */
  public static String requests(String intake) {
    return intake + ".requests";
  }

  /** The queue that names the store. */
  public static String owner(String intake) {
    return intake + ".owner";
  }

  /** Declares the intake and the queue of requests. Existing queues are used as they are. */
  public static void declare(Connection connection, String intake, QueueType type)
      throws IOException, TimeoutException {
    Map<String, Object> arguments = QueueArguments.unlimitedDeliveries(type);
    arguments.put("x-max-length", MOST_MESSAGES);
    arguments.put("x-max-length-bytes", MOST_BYTES);
    arguments.put("x-overflow", "reject-publish");
    Map<String, Object> inOrder = new LinkedHashMap<>(arguments);
    inOrder.put("x-single-active-consumer", true);
    QueueDeclaration.declareWithDefaults(connection, intake, inOrder, any -> true);
    arguments.put("x-message-ttl", REQUEST_TIMEOUT.toMillis());
    QueueDeclaration.declareWithDefaults(connection, requests(intake), arguments, any -> true);
  }

  /**
   * Makes an intake that of a store, or checks that it is.
   *
   * @param store names the store
   * @param mayTakeOver whether to take the intake from another store, if it is empty and unused
   * @throws TopologyMismatchException if it belongs to another store
   */
  public static void claim(Connection connection, String intake, String store, boolean mayTakeOver)
      throws IOException, TimeoutException {
    Map<String, Object> arguments =
        Map.of(
            "x-queue-type",
            "quorum",
            "x-dead-letter-exchange",
            "",
            "x-dead-letter-routing-key",
            store);
    try {
      QueueDeclaration.declare(connection, owner(intake), arguments, true);
    } catch (TopologyMismatchException e) {
      if (!mayTakeOver
          || !QueueInspection.counts(connection, List.of(intake))
              .equals(List.of(new QueueInspection.Count(0, 0)))) {
        throw new TopologyMismatchException(
            "queue '%s' belongs to another store. Give this store its own virtual host, or its own intake and queue (warren.intake=%s.<name> and warren.default-queue, in its clients too). Or delete queue '%s' if the other store is gone"
                .formatted(intake, intake, owner(intake)));
      }
      Channels.delete(connection, owner(intake));
      claim(connection, intake, store, false);
    }
  }
}
