package dev.warren.rabbit;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.ConnectionProperties;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.publish.BrokerClock;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.QueueFullCheck;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.OwnEngine;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker, as one process sees it. It keeps two connections open, one to publish and one to
 * consume. A broker that is short of memory or disk stops reading from connections that publish.
 * Thread-safe.
 *
 * @see <a href="https://www.rabbitmq.com/docs/alarms">RabbitMQ: alarms</a>
 */
public final class Broker implements Transport {

  /** How long a caller waits for the broker to declare queues. */
  public static final Duration DECLARE_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(Broker.class);

  private final WarrenSettings settings;
  private final Map<String, String> connectionProperties;
  private final BrokerLink publishing;
  private final BrokerLink consuming;
  private final ConfirmedPublisher publisher;
  private final DelayQueues delays;
  private final QueueFullCheck fullCheck;
  private final BrokerClock clock;
  private final DeclaredQueues queues;
  private final KnownQueues known;
  private final HeldLetters heldLetters = new HeldLetters();
  private final OwnEngine ownEngine = new OwnEngine();

  /**
   * Prepares both connections; {@link #start} opens them.
   *
   * @param factory user, virtual host and TLS; not changed
   * @param name the name of both connections in the broker's management
   */
  public Broker(
      ConnectionFactory factory, List<Address> addresses, WarrenSettings settings, String name) {
    this(factory, addresses, settings, name, Clock.systemUTC());
  }

  /**
   * @param machine this machine's time
   */
  public Broker(
      ConnectionFactory factory,
      List<Address> addresses,
      WarrenSettings settings,
      String name,
      Clock machine) {
    ConnectionFactory prepared = ConnectionFactories.prepare(factory);
    this.settings = settings;
    this.known = new KnownQueues(settings);
    this.connectionProperties = ConnectionProperties.of(factory, addresses);
    this.publishing = new BrokerLink(name + ".publish", prepared, addresses);
    this.consuming = new BrokerLink(name + ".consume", publishing);
    this.publisher =
        new ConfirmedPublisher(publishing, settings.confirmTimeout(), consuming.leaderless());
    publisher.onOutcome(new SilentNode(publishing, consuming, settings.confirmTimeout())::note);
    this.clock = new BrokerClock(consuming, publisher, machine, System::nanoTime);
    this.delays = new DelayQueues(consuming, publisher, clock);
    this.queues = new DeclaredQueues(consuming, settings, delays);
    this.fullCheck =
        new QueueFullCheck(
            queue -> QueueInspection.ready(consuming.connection(), queue), System::nanoTime);
    publisher.judgeNacks(
        queue -> queues.contains(queue) ? fullCheck.judge(queue, settings.queue(queue)) : null);
  }

  /**
   * Connects, and continues in the background if the broker cannot be reached.
   *
   * @return null if connected, else the failure, for the caller to decide whether it is fatal
   */
  public @Nullable WarrenException start() {
    WarrenException failure = publishing.start();
    if (failure instanceof AccessRefusedException) {
      return failure; // the other connection would only be refused as well
    }
    WarrenException other = consuming.start();
    return failure == null ? other : failure;
  }

  @Override
  public State state() {
    if (!publishing.isUp() || !consuming.isUp() || !publisher.isOpen()) {
      return State.DOWN;
    }
    return publishing.blockedReason() == null ? State.UP : State.BLOCKED;
  }

  /** Whether the publishing connection is open. Never blocks. */
  public boolean isPublishing() {
    return publishing.isUp();
  }

  /**
   * Call it before consuming messages that need a publish to be settled. A limit of connections may
   * leave a process only the consuming one, where they would be stuck. Never blocks.
   */
  public void requirePublishing() {
    if (!isPublishing()) {
      throw new BrokerUnavailableException(
          "this worker takes no messages until its publishing connection is open", null);
    }
  }

  @Override
  public OwnEngine ownEngine() {
    return ownEngine;
  }

  /** Says why a reply queue does not exist yet. */
  public String whyUndeclared(String replyQueue) {
    return state() == State.DOWN
        ? publishing().unreachable()
        : "the broker has not yet declared reply queue '" + replyQueue + "'";
  }

  @Override
  public WarrenSettings settings() {
    return settings;
  }

  /**
   * The settings with which another process connects to the same broker as the same user, as
   * Spring's {@code spring.rabbitmq.*}. They include the password, and no trust or key stores.
   */
  public Map<String, String> connectionProperties() {
    return connectionProperties;
  }

  /**
   * The settings of a task queue, with its default bound unless the queue is known to have another.
   * A user who may not declare the queue cannot find that out.
   */
  @Override
  public QueueSettings settingsInEffect(String queue) {
    return queues.settingsInEffect(queue);
  }

  @Override
  public KnownQueues knownQueues() {
    return known;
  }

  /** Publishes on the publishing connection. */
  public ConfirmedPublisher publisher() {
    return publisher;
  }

  /** Publishes delayed messages. */
  public DelayQueues delays() {
    return delays;
  }

  /**
   * The time of the broker, which all workers and producers have in common. Until the broker has
   * answered, shortly after the first connection, this is the machine's time. Thread-safe; never
   * blocks.
   */
  @Override
  public Clock clock() {
    clock.start();
    return clock;
  }

  /** The connection for consumers and for questions to the broker. */
  public BrokerLink consuming() {
    return consuming;
  }

  /** The publishing connection, for messages that {@link #publisher} cannot publish. */
  BrokerLink publishing() {
    return publishing;
  }

  @Override
  public void declare(String queue) {
    queues.declare(queue);
  }

  /**
   * Declares a missing queue again, once and in the background. Concurrent calls share one attempt.
   *
   * @return completes after the attempt, whatever its outcome
   */
  public CompletableFuture<Void> redeclare(String queue) {
    return queues.redeclare(queue);
  }

  /**
   * Deletes a task queue and the queues beside it, with their messages, and no longer keeps them
   * declared. Blocks for a few calls.
   *
   * @throws IOException if the broker refuses
   */
  public void delete(String queue) throws IOException, TimeoutException {
    queues.forget(queue);
    Channels.delete(
        consuming.connection(),
        queue,
        Topology.due(queue),
        Topology.delay(queue),
        Topology.dead(queue));
  }

  @Override
  @SuppressWarnings("NullAway") // it does not know that a type argument may be nullable
  public @Nullable QueueCounts counts(String queue) {
    return QueueInspection.sizeOf(
        queue, () -> QueueInspection.taskQueueCounts(consuming.connection(), queue));
  }

  /**
   * The messages in the levels of {@link DelayQueues}. Blocks for a call for each level.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public DelayQueues.Counts countDelays() {
    return QueueInspection.sizeOf(
        "warren.delay.*", () -> DelayQueues.count(consuming.connection()));
  }

  /**
   * Whether no message waits in a queue, or there is no such queue. Blocks as {@link #queueStatus}.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public boolean isEmpty(String queue) {
    return QueueInspection.sizeOf(queue, () -> QueueInspection.ready(consuming.connection(), queue))
        == 0;
  }

  /**
   * Whether a {@link #declare declared} task queue is replicated, by its settings or else by the
   * broker; false if that is unknown. Blocks as {@link #queueStatus}.
   */
  public boolean isReplicated(String queue) {
    QueueType type = settings.queue(queue).type();
    if (type != null) {
      return type == QueueType.QUORUM;
    }
    try {
      return consuming.isUp() && QueueInspection.isReplicated(consuming.connection(), queue);
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to find out whether queue '{}' is replicated: {}", queue, ErrorText.of(e));
      return false;
    }
  }

  /**
   * Whether a queue exists and can be used. Blocks as {@link #queueStatus}.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public QueueState queueState(String queue) {
    return QueueInspection.sizeOf(
        queue, () -> QueueInspection.state(consuming.connection(), queue));
  }

  @Override
  public QueueStatus queueStatus(String queue) {
    int held = heldLetters.of(queue);
    QueueStatus ready =
        QueueInspection.sizeOf(
            queue,
            () -> QueueInspection.status(consuming.connection(), queue, settingsInEffect(queue)));
    return heldLetters.includedIn(ready, held);
  }

  @Override
  public @Nullable QueueCounts intakeCount() {
    List<String> intake = List.of(settings.intake());
    List<QueueInspection.Count> counts =
        QueueInspection.sizeOf(
            settings.intake(), () -> QueueInspection.counts(consuming.connection(), intake));
    return counts.isEmpty()
        ? null
        : new QueueCounts(counts.get(0).ready(), 0, counts.get(0).consumers());
  }

  @Override
  public boolean exists(String queue) {
    return queueState(queue) == QueueState.THERE;
  }

  /** A queue whose node is down counts as one. */
  @Override
  public boolean isTaskQueue(String queue) {
    QueueState state = queueState(queue);
    QueueCounts counts = state == QueueState.THERE ? counts(queue) : null;
    return state == QueueState.UNAVAILABLE
        || (counts != null && (counts.consumers() > 0 || exists(Topology.due(queue))));
  }

  @Override
  public Map<String, String> problems() {
    return consuming.leaderless().problems();
  }

  @Override
  public @Nullable InetSocketAddress node() {
    return consuming.node();
  }

  /** Returns the dead letters that scans of this process hold. */
  public HeldLetters heldLetters() {
    return heldLetters;
  }

  /** Closes both connections for good. A second call does nothing. */
  @Override
  public void close() {
    publisher.close();
    fullCheck.close();
    consuming.close();
    publishing.close();
  }
}
