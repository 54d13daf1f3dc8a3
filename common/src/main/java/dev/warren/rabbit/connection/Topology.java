package dev.warren.rabbit.connection;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.TopologyMismatchException;
import dev.warren.rabbit.publish.BrokerClock;
import dev.warren.wire.TaskIds;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Every queue that Warren declares, with its arguments; all are durable except those for commands.
 *
 * <table>
 * <caption>Queues</caption>
 * <tr><td>{@code <queue>}</td><td>waiting tasks; if it has a bound, a full queue rejects publishes</td></tr>
 * <tr><td>{@code <queue>.due}</td><td>tasks that are due after a delay or a retry; unbounded, because an
 * accepted task must not be rejected later</td></tr>
 * <tr><td>{@code <queue>.delay}</td><td>tasks that no worker knows yet; they reach {@code .due} after
 * {@link #DELAY}</td></tr>
 * <tr><td>{@code <queue>.dead}</td><td>dead letters: tasks or items</td></tr>
 * <tr><td>{@code <queue>.held}</td><td>no messages; its consumers are the ends of a joinable queue that
 * hold items</td></tr>
 * <tr><td>{@code warren.pool.<uuid>}</td><td>as {@code <queue>}, for a pool that owns its processes;
 * these four expire when unused for {@link #POOL_QUEUE_EXPIRY}</td></tr>
 * <tr><td>{@code warren.reply.<uuid>}</td><td>a client's replies; expires when the client has been disconnected
 * for {@link #REPLY_QUEUE_EXPIRY}</td></tr>
 * <tr><td>{@code warren.results.<id of a database>}</td><td>replies to all producers that share a
 * database; it never expires</td></tr>
 * <tr><td>{@code warren.replies.deferred}</td><td>replies of all workers whose queue is unavailable, for
 * {@link #REPLY_PAUSE}</td></tr>
 * <tr><td>{@code warren.replies.retry}</td><td>deferred replies that workers send again now</td></tr>
 * <tr><td>{@code warren.running.<uuid>}</td><td>messages of long-running tasks of one worker; expires
 * some minutes after the worker ended</td></tr>
 * <tr><td>{@code warren.delay.<seconds>s}</td><td>delayed tasks of all queues, see {@code DelayQueues}</td></tr>
 * <tr><td>{@code warren.revoked}</td><td>a stream: the ids of tasks that were cancelled</td></tr>
 * <tr><td>{@code warren.control.<uuid>}</td><td>commands to one worker; not durable, deleted with its
 * connection</td></tr>
 * </table>
 *
 * @see <a href="https://www.rabbitmq.com/docs/maxlength">RabbitMQ: queue length limit</a>
 */
public final class Topology {

  /** How long a message stays in {@code <queue>.delay}. */
  static final Duration DELAY = Duration.ofSeconds(2);

  /**
   * The fanout exchange for commands to all workers. It has the name and arguments of Celery's, so
   * that both kinds of workers receive commands from both kinds of clients.
   */
  public static final String CONTROL_EXCHANGE = "celery.pidbox";

  /** The stream of revocations, for workers that were not connected. */
  public static final String REVOCATIONS = "warren.revoked";

  private static final Map<String, Object> REVOCATIONS_ARGUMENTS =
      Map.of(
          "x-queue-type",
          "stream",
          "x-max-age",
          "100D", // DelayMover marks the messages of tasks that are delayed for longer
          "x-max-length-bytes",
          50_000_000L,
          "x-stream-max-segment-size-bytes",
          5_000_000L);

  /** How long a command waits for its worker. */
  private static final Duration CONTROL_TTL = Duration.ofMinutes(5);

  /** How long a reply queue, and the replies in it, outlive their client's connection. */
  public static final Duration REPLY_QUEUE_EXPIRY = Duration.ofMinutes(30);

  /** The queue of replies whose own queues are unavailable. */
  public static final String DEFERRED_REPLIES = "warren.replies.deferred";

  /** The queue from which workers send deferred replies again. */
  public static final String RETRIED_REPLIES = "warren.replies.retry";

  /** How long a reply stays in {@link #DEFERRED_REPLIES}. */
  public static final Duration REPLY_PAUSE = Duration.ofSeconds(10);

  /** The largest number of replies in {@link #DEFERRED_REPLIES}. */
  public static final int MOST_DEFERRED_REPLIES = 100_000;

  /** The largest number of bytes in {@link #DEFERRED_REPLIES}. */
  public static final long MOST_DEFERRED_BYTES = 1024L * 1024 * 1024;

  /** How long the queues of a pool that owns its processes outlive a client that was killed. */
  public static final Duration POOL_QUEUE_EXPIRY = Duration.ofMinutes(30);

  static final String POOL_QUEUE = "warren.pool.";

  private static final Duration CLOCK_QUEUE_EXPIRY = Duration.ofMinutes(1);

  /**
   * How long the message of a long-running task stays in its worker's queue after the worker was
   * lost.
   */
  private static final Duration LOST_AFTER = Duration.ofSeconds(1);

  private static final Duration RUNNING_QUEUE_EXPIRY = Duration.ofMinutes(5);
  private static final String RUNNING = "warren.running.";

  /** The task may wait for a free slot before a worker looks for the marker. */
  private static final Duration CLOSE_MARKER_EXPIRY = Duration.ofDays(1);

  /**
   * RabbitMQ from 4.0 on drops a message after 20 deliveries, and a reply is redelivered while its
   * receiver cannot handle it. Older versions have no "unlimited".
   */
  public static final int UNLIMITED_DELIVERIES = 1_000_000_000;

  private Topology() {}

  /** A name for the queue of a pool that owns its processes. */
  public static String newPoolQueue() {
    return POOL_QUEUE + UUID.randomUUID();
  }

  /** As above, for a queue that no other machine sees. */
  public static String newLocalPoolQueue() {
    return POOL_QUEUE + TaskIds.nextLocal();
  }

  /** Whether a queue is that of a pool that owns its processes. */
  public static boolean isPoolQueue(String queue) {
    return queue.startsWith(POOL_QUEUE);
  }

  /** The queue of tasks that are due after a delay or a retry. */
  public static String due(String queue) {
    return queue + ".due";
  }

  /** The queue from which messages reach {@link #due} after {@link #DELAY}. */
  public static String delay(String queue) {
    return queue + ".delay";
  }

  /** The queue of dead letters. */
  public static String dead(String queue) {
    return queue + ".dead";
  }

  /** The queue whose consumers are the ends of a joinable queue that hold items. */
  public static String held(String queue) {
    return queue + ".held";
  }

  /**
   * Declares a task queue and the queues beside it.
   *
   * @return false if the queue is known to have another bound than the default one
   * @throws TopologyMismatchException if one exists with other arguments
   */
  public static boolean declareTaskQueue(
      Connection connection, String queue, QueueSettings settings)
      throws IOException, TimeoutException {
    QueueType type = settings.type() == null ? QueueType.CLASSIC : settings.type();
    boolean insist = settings.isDemanding();
    boolean fits = true;
    if (settings.maxLength() == null && settings.defaultMaxLength() != null) {
      fits =
          QueueDeclaration.declareWithDefaults(
              connection,
              queue,
              QueueArguments.task(queue, type, settings.withMaxLength(settings.defaultMaxLength())),
              name -> !insist || name.equals("x-max-length") || name.equals("x-overflow"));
    } else {
      QueueDeclaration.declare(
          connection, queue, QueueArguments.task(queue, type, settings), insist);
    }
    QueueDeclaration.declare(
        connection, due(queue), QueueArguments.due(queue, type, settings), insist);
    QueueDeclaration.declare(connection, delay(queue), QueueArguments.delay(queue), insist);
    QueueDeclaration.declare(connection, dead(queue), QueueArguments.dead(type), insist);
    return fits;
  }

  /**
   * Declares the reply queue of a client or a chord.
   *
   * @throws IOException also if the queue is {@link ChannelErrors#isUnavailable unavailable}
   */
  public static void declareReplyQueue(
      Connection connection, String queue, QueueType type, Duration expiry)
      throws IOException, TimeoutException {
    Map<String, Object> arguments = QueueArguments.unlimitedDeliveries(type);
    arguments.put("x-expires", expiry.toMillis());
    Channels.declareDurable(connection, queue, arguments);
  }

  /**
   * Declares the queues of deferred replies.
   *
   * @throws AccessRefusedException if they do not exist and this user may not declare them
   */
  public static void declareDeferredReplies(Connection connection)
      throws IOException, TimeoutException {
    // A quorum queue accepts every message that is dead-lettered to it.
    Map<String, Object> retry = QueueArguments.unlimitedDeliveries(QueueType.QUORUM);
    QueueDeclaration.declare(connection, RETRIED_REPLIES, retry, true);
    Map<String, Object> deferred = QueueArguments.waiting(REPLY_PAUSE.toMillis(), RETRIED_REPLIES);
    deferred.put("x-max-length", MOST_DEFERRED_REPLIES);
    deferred.put("x-max-length-bytes", MOST_DEFERRED_BYTES);
    QueueDeclaration.declare(connection, DEFERRED_REPLIES, deferred, true);
  }

  /**
   * Declares a queue of replies that several processes share; it never expires.
   *
   * @param isDefault whether the type applies only to a new queue
   * @throws TopologyMismatchException if it exists with other arguments, and must not
   */
  public static void declareSharedReplyQueue(
      Connection connection, String queue, QueueType type, boolean isDefault)
      throws IOException, TimeoutException {
    Map<String, Object> arguments = QueueArguments.unlimitedDeliveries(type);
    QueueDeclaration.declareWithDefaults(connection, queue, arguments, name -> isDefault);
  }

  /**
   * Declares the exchange for commands. The broker closes the channel if the exchange exists with
   * other arguments.
   */
  public static void declareControlExchange(Channel channel) throws IOException {
    channel.exchangeDeclare(CONTROL_EXCHANGE, "fanout", false, false, Map.of());
  }

  /**
   * Declares a worker's queue for commands. Its name is new each time, because the broker may not
   * yet have deleted the queue of the last connection.
   *
   * @return its name
   */
  public static String declareControlQueue(Channel channel) throws IOException {
    declareControlExchange(channel);
    return declareBound(
        channel,
        "warren.control.",
        CONTROL_EXCHANGE,
        "",
        Map.of("x-message-ttl", CONTROL_TTL.toMillis()));
  }

  /** Declares and binds a classic queue of this connection, and returns its new name. */
  static String declareBound(
      Channel channel, String prefix, String exchange, String key, Map<String, Object> limits)
      throws IOException {
    String queue = prefix + UUID.randomUUID();
    Map<String, Object> arguments = new LinkedHashMap<>(limits);
    arguments.put("x-queue-type", "classic");
    channel.queueDeclare(queue, false, true, true, arguments);
    channel.queueBind(queue, exchange, key);
    return queue;
  }

  /**
   * Declares a queue of this connection through which {@link BrokerClock} asks for the time.
   *
   * @param next the queue to which the broker dead-letters a message at once; null if the message
   *     stays
   * @return its name
   */
  public static String declareClockQueue(Channel channel, @Nullable String next)
      throws IOException {
    String queue = "warren.clock." + UUID.randomUUID();
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("x-queue-type", "classic");
    arguments.put("x-expires", CLOCK_QUEUE_EXPIRY.toMillis());
    if (next != null) {
      arguments.put("x-message-ttl", 0);
      arguments.put("x-dead-letter-exchange", "");
      arguments.put("x-dead-letter-routing-key", next);
    }
    channel.queueDeclare(queue, false, true, false, arguments);
    return queue;
  }

  /** A name for a queue of the messages of long-running tasks. */
  public static String newRunningQueue() {
    return RUNNING + UUID.randomUUID();
  }

  /** Whether a name is one of {@link #newRunningQueue}. */
  public static boolean isRunningQueue(String queue) {
    return queue.startsWith(RUNNING);
  }

  /**
   * Declares a queue of the messages of long-running tasks. They go to {@link #due} when the worker
   * is lost.
   */
  public static void declareRunning(Channel channel, String queue, String taskQueue)
      throws IOException {
    Map<String, Object> arguments = QueueArguments.waiting(LOST_AFTER.toMillis(), due(taskQueue));
    arguments.put("x-expires", RUNNING_QUEUE_EXPIRY.toMillis());
    channel.queueDeclare(queue, true, false, false, arguments);
  }

  /**
   * The empty queue whose existence says that the broker closed the connection of a running queue,
   * and that its worker lives. Returns the name of such a marker unchanged.
   */
  public static String closeMarker(String runningQueue) {
    return runningQueue.endsWith(".closed") ? runningQueue : runningQueue + ".closed";
  }

  /** Declares a {@link #closeMarker}. */
  public static void declareCloseMarker(Connection connection, String runningQueue)
      throws IOException, TimeoutException {
    Channels.declareDurable(
        connection,
        closeMarker(runningQueue),
        Map.of("x-queue-type", "classic", "x-expires", CLOSE_MARKER_EXPIRY.toMillis()));
  }

  /** Declares the stream of revocations. An existing stream keeps its arguments. */
  public static void declareRevocations(Connection connection)
      throws IOException, TimeoutException {
    QueueDeclaration.declare(connection, REVOCATIONS, REVOCATIONS_ARGUMENTS, false);
  }
}
