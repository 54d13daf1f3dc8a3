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
import dev.warren.rabbit.connection.QueueCounts;
import dev.warren.rabbit.connection.QueueInspection;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.inprocess.InProcessBroker;
import dev.warren.rabbit.publish.BrokerClock;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.QueueFullCheck;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.OtherWorkers;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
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
public final class Broker implements AutoCloseable {

  /** The state of the connections to the broker. */
  public enum State {
    /** Messages can be published and are delivered. */
    UP,
    /** At least one connection is down; it is being reopened. */
    DOWN,
    /** Connected, but the broker accepts no messages: it is short of memory or disk. */
    BLOCKED
  }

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
  private final AtomicInteger commands = new AtomicInteger();
  private final @Nullable InProcessBroker inProcess;
  private final OwnEngine ownEngine;
  private @Nullable Claimers claimers; // written by a constructor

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

  /** Prepares both connections to a broker in this process, and takes its time. */
  public Broker(InProcessBroker inProcess, WarrenSettings settings, String name) {
    this(inProcess.factory(), InProcessBroker.ADDRESSES, settings, name, inProcess.clock());
    claimers = inProcess.claimers();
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
    ConnectionFactory prepared =
        ConnectionFactories.prepare(ConnectionFactories.standIn.apply(factory, addresses));
    this.settings = settings;
    this.inProcess = InProcessBroker.behind(prepared);
    this.ownEngine = new OwnEngine(inProcess != null);
    this.known = new KnownQueues(settings);
    this.connectionProperties = ConnectionProperties.of(factory, addresses);
    this.publishing = new BrokerLink(name + ".publish", prepared, addresses);
    this.consuming = new BrokerLink(name + ".consume", publishing);
    this.publisher =
        new ConfirmedPublisher(publishing, settings.confirmTimeout(), consuming.leaderless());
    publisher.onOutcome(new SilentNode(publishing, consuming, settings.confirmTimeout())::note);
    this.clock = new BrokerClock(consuming, publisher, machine, System::nanoTime);
    this.delays =
        new DelayQueues(consuming, publisher, inProcess == null ? clock : inProcess.clock());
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

  /** The current state. Never blocks. */
  public State state() {
    if (!publishing.isUp() || !consuming.isUp() || !publisher.isOpen()) {
      return State.DOWN;
    }
    return publishing.blockedReason() == null ? State.UP : State.BLOCKED;
  }

  /** Throws {@link BrokerUnavailableException} if the state is DOWN. Never blocks. */
  public void requireConnected() {
    if (state() == State.DOWN) {
      throw new BrokerUnavailableException("the broker is not connected", (Throwable) null);
    }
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

  /** The broker, if it is in this process; null if it is RabbitMQ. */
  public @Nullable InProcessBroker inProcess() {
    return inProcess;
  }

  /**
   * Returns the workers that claim stored tasks from their store; null if stored tasks pass the
   * broker, as they do on RabbitMQ and in the test kit.
   */
  public @Nullable Claimers claimers() {
    return isStepped() ? null : claimers;
  }

  /** Returns the workers that share the store but not the broker; none on RabbitMQ. */
  public OtherWorkers otherWorkers() {
    return claimers == null ? new OtherWorkers() : claimers.others();
  }

  /** The engine of this client's application. */
  public OwnEngine ownEngine() {
    return ownEngine;
  }

  /** Says why a reply queue does not exist yet. */
  public String whyUndeclared(String replyQueue) {
    return state() == State.DOWN
        ? publishing().unreachable()
        : "the broker has not yet declared reply queue '" + replyQueue + "'";
  }

  /** Whether a test gives the tasks to the worker, one at a time. No message is lost then. */
  public boolean isStepped() {
    return inProcess != null && inProcess.turnstile().isInUse();
  }

  /** How long a caller tries to reach the broker: not at all while a test has stopped it. */
  public Duration patience(Duration timeout) {
    return inProcess != null && inProcess.isStopped() ? Duration.ZERO : timeout;
  }

  /** Whether a message or a command is on its way to the broker. Never blocks. */
  public boolean isSending() {
    return publisher.isBusy() || commands.get() > 0;
  }

  /** Counts the commands that are on their way. */
  AtomicInteger commands() {
    return commands;
  }

  /** The settings of this process. */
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
  public QueueSettings settingsInEffect(String queue) {
    return queues.settingsInEffect(queue);
  }

  /** The task queues of the settings, and those that an engine has learned. */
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
  public Clock clock() {
    if (inProcess != null) {
      return inProcess.clock();
    }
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

  /**
   * Keeps a task queue and the queues beside it declared, now and after each reconnect. The first
   * call for a queue blocks until they exist, up to 30 s. It does not wait while the broker is
   * unavailable.
   *
   * @throws WarrenException.TopologyMismatchException if a queue exists with other arguments
   */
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

  /**
   * The current figures of a task queue, with the due tasks that {@link #claimers} take from their
   * store. Blocks for a few calls of {@link ConnectionFactories#CALL_TIMEOUT} at most.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   * @throws WarrenException.NoSuchQueueException if there is no such queue
   */
  public QueueStatus queueStatus(String queue) {
    int held = heldLetters.of(queue);
    QueueStatus ready =
        QueueInspection.sizeOf(
            queue,
            () -> QueueInspection.status(consuming.connection(), queue, settingsInEffect(queue)));
    QueueStatus messages = heldLetters.includedIn(ready, held);
    Claimers store = claimers();
    return store == null ? messages : store.withStored(messages);
  }

  /**
   * The messages and consumers of a task queue; null if there is no such queue. Blocks as {@link
   * #queueStatus}.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  @SuppressWarnings("NullAway") // it does not know that a type argument may be nullable
  public @Nullable QueueCounts counts(String queue) {
    return QueueInspection.sizeOf(
        queue, () -> QueueInspection.taskQueueCounts(consuming.connection(), queue));
  }

  /** The messages and consumers of the intake; null if it is missing. As {@link #counts}. */
  public QueueInspection.@Nullable Count intakeCount() {
    List<String> intake = List.of(settings.intake());
    List<QueueInspection.Count> counts =
        QueueInspection.sizeOf(
            settings.intake(), () -> QueueInspection.counts(consuming.connection(), intake));
    return counts.isEmpty() ? null : counts.get(0);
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
