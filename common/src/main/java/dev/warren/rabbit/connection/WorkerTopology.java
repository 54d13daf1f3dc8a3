package dev.warren.rabbit.connection;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** The exchange and the queues through which producers know workers. */
public final class WorkerTopology {

  /** The topic exchange for events, with Celery's name and arguments. */
  public static final String EVENTS_EXCHANGE = "celeryev";

  /** Begins the names of the queues in which engines hear from each other. */
  public static final String ENDS_OF_TASKS = "warren.workers.ends.";

  /** The stream of pauses, for workers that were not connected. */
  public static final String PAUSES = "warren.paused";

  private static final Map<String, Object> PAUSES_ARGUMENTS =
      Map.of(
          "x-queue-type",
          "stream",
          "x-max-length-bytes",
          5_000_000L,
          "x-stream-max-segment-size-bytes",
          500_000L);

  private static final int MOST_EVENTS = 100_000;
  private static final int MOST_ENDS = 1000;
  private static final Duration EVENT_TTL = Duration.ofSeconds(30);

  /** Outlasts an outage of the database: without its last event, a finished task seems to run. */
  private static final Duration TASK_EVENT_TTL = Duration.ofMinutes(30);

  private static final Duration UNUSED_TTL = Duration.ofHours(1);

  private WorkerTopology() {}

  /**
   * Declares the exchange for events. The broker closes the channel if the exchange exists with
   * other arguments.
   */
  public static void declareEventsExchange(Channel channel) throws IOException {
    channel.exchangeDeclare(EVENTS_EXCHANGE, "topic", true, false, Map.of());
  }

  /** Declares the stream of pauses. An existing stream keeps its arguments. */
  public static void declarePauses(Connection connection) throws IOException, TimeoutException {
    QueueDeclaration.declare(connection, PAUSES, PAUSES_ARGUMENTS, false);
  }

  /**
   * Declares a producer's queue for the events of workers. Its name is new each time, because the
   * broker may not yet have deleted the queue of the last connection.
   *
   * @return its name
   */
  public static String declareWorkerEvents(Channel channel) throws IOException {
    declareEventsExchange(channel);
    Map<String, Object> limits =
        Map.of("x-max-length", MOST_EVENTS, "x-message-ttl", EVENT_TTL.toMillis());
    return Topology.declareBound(channel, "warren.workers.", EVENTS_EXCHANGE, "worker.#", limits);
  }

  /**
   * Declares a queue of this connection for the commands that clients send to workers.
   *
   * @return its name
   */
  public static String declareOverheardCommands(Channel channel) throws IOException {
    Topology.declareControlExchange(channel);
    Map<String, Object> limits = Map.of("x-max-length", MOST_EVENTS);
    return Topology.declareBound(
        channel, "warren.workers.commands.", Topology.CONTROL_EXCHANGE, "", limits);
  }

  /**
   * Declares a queue of this connection, through which the other engines of a store reach this one.
   *
   * @param exchange leads to all of them, and is deleted with the last
   * @return its name
   */
  public static String declareEndsOfTasks(Channel channel, String exchange) throws IOException {
    channel.exchangeDeclare(exchange, "fanout", false, true, Map.of());
    return Topology.declareBound(
        channel, ENDS_OF_TASKS, exchange, "", Map.of("x-max-length", MOST_ENDS));
  }

  /**
   * Declares the queue for the events of all tasks. The producers of a database share it. The
   * broker sends the events to one of them at a time, and to another one if that one is gone.
   */
  public static void declareTaskEvents(Channel channel, String queue) throws IOException {
    declareEventsExchange(channel);
    Map<String, Object> arguments =
        Map.of(
            "x-queue-type",
            "classic",
            "x-single-active-consumer",
            true,
            "x-max-length",
            MOST_EVENTS,
            "x-overflow",
            "drop-head",
            "x-message-ttl",
            TASK_EVENT_TTL.toMillis(),
            "x-expires",
            UNUSED_TTL.toMillis());
    channel.queueDeclare(queue, true, false, false, arguments);
    channel.queueBind(queue, EVENTS_EXCHANGE, "task.#");
  }
}
