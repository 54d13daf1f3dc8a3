package dev.warren.client;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.QueueType;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.result.Revoker;
import dev.warren.client.stored.ClientStoredTasks;
import dev.warren.client.submit.PoolProcesses;
import dev.warren.control.ControlSender;
import dev.warren.control.LostTaskDetector;
import dev.warren.event.SentEvents;
import dev.warren.process.ProcessOrders;
import dev.warren.process.TaskPort;
import dev.warren.process.WorkerProcessPool;
import dev.warren.queue.ItemQueues;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.EventPublisher;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The implementation of {@link Warren} on a {@link Broker}. All pools share the connections and one
 * reply queue.
 */
public final class RabbitWarren extends WarrenClient {

  private static final Logger log = LoggerFactory.getLogger(RabbitWarren.class);

  private final Broker broker;
  private final boolean ownsBroker;
  private final ControlSender control;

  /** Whether the queues of earlier pools are replicated, by name. */
  private final Map<String, Boolean> replicatedQueues = new ConcurrentHashMap<>();

  private final ClientStoredTasks stored;
  private final StoredTasks storedForCallers;
  private volatile @Nullable ReplyListener replies; // set once, under this lock
  private @Nullable LostTaskDetector lostTasks; // guarded by this

  private RabbitWarren(
      Broker broker,
      WireFormat wire,
      WarrenTelemetry telemetry,
      boolean ownsBroker,
      UnaryOperator<StoredTasks> around) {
    super(
        broker.settings(),
        wire,
        telemetry.on(broker::node),
        new SentEvents(broker.settings(), wire, () -> new EventPublisher(broker)),
        ItemQueues.on(broker, wire));
    this.broker = broker;
    this.ownsBroker = ownsBroker;
    this.control = new ControlSender(broker, wire);
    this.stored = new ClientStoredTasks(this, broker);
    this.storedForCallers = around.apply(stored);
  }

  /** Connects to a URI; see {@link Warren#connect(String, WarrenSettings, WarrenTelemetry)}. */
  public static Warren connect(String uri, WarrenSettings settings, WarrenTelemetry telemetry) {
    BrokerUris uris = BrokerUris.parse(uri);
    List<Address> addresses = new ArrayList<>(uris.addresses());
    Collections.shuffle(addresses); // spreads the clients of a lost node over the others
    ConnectionFactory factory = uris.factory();
    Broker broker = new Broker(factory, addresses, settings, "warren-client");
    WarrenException failure = broker.start();
    if (failure != null) {
      broker.close();
      throw failure;
    }
    WireFormat wire = new WireFormat(settings.maxMessageBytes());
    return new RabbitWarren(broker, wire, telemetry, true, UnaryOperator.identity());
  }

  /**
   * Returns a Warren on a broker connection that the caller opens and closes.
   *
   * @param around makes stored tasks that know the transactions of a framework
   */
  public static Warren on(
      Broker broker,
      WireFormat wire,
      WarrenTelemetry telemetry,
      UnaryOperator<StoredTasks> around) {
    return new RabbitWarren(broker, wire, telemetry, false, around);
  }

  @Override
  public WorkerPool pool(String queue) {
    requireOpen();
    WarrenSettings.requireQueueName("a pool's queue", queue);
    Boolean known = replicatedQueues.get(queue);
    boolean replicated = known == null ? declare(queue) : known;
    ReplyListener listener = replies(replicated ? QueueType.QUORUM : replyQueueType());
    if (replicated) {
      listener.outliveNodes(); // no effect on a quorum reply queue
    }
    listener.awaitOpen();
    return new QueuePool(this, queue, listener::queue, null);
  }

  @Override
  public StoredTasks stored() {
    return storedForCallers;
  }

  /** Declares the queue of a pool, and returns whether it is replicated. */
  private boolean declare(String queue) {
    boolean isUp = broker.consuming().isUp();
    boolean isUnnamedAndNew =
        isUp && !broker.settings().queues().containsKey(queue) && isMissing(queue);
    broker.declare(queue);
    if (isUnnamedAndNew) {
      log.warn(
          "Created queue '{}', which no setting names; check its name, because tasks wait in it until a worker consumes it",
          queue);
    }
    boolean replicated = broker.isReplicated(queue);
    if (isUp && broker.consuming().isUp()) {
      replicatedQueues.put(queue, replicated);
    }
    return replicated;
  }

  private boolean isMissing(String queue) {
    try {
      return broker.queueState(queue) == QueueState.GONE;
    } catch (BrokerUnavailableException e) {
      return false;
    }
  }

  @Override
  QueuePool ownPool(String queue, ProcessPoolSettings processes) {
    ReplyListener listener = replies(replyQueueType()).awaitOpen();
    Map<String, String> given = new HashMap<>(broker.connectionProperties());
    if (ownsBroker && !wire().payloads().hasCodecs()) {
      given.put(ProcessOrders.PLAIN_PARENT, "true");
    }
    ProcessOrders orders = PoolProcesses.orders(this, queue, processes, application(), given);
    QueuePool pool =
        new QueuePool(
            this,
            queue,
            listener::queue,
            (unfinished, events) -> new WorkerProcessPool(processes, orders, unfinished, events));
    PoolQueue own = new PoolQueue(broker, queue);
    owned().add(pool, own::delete);
    try {
      own.open(timer());
    } catch (RuntimeException e) {
      pool.terminate();
      throw e instanceof RejectedExecutionException ? closed() : e;
    }
    return pool;
  }

  @Override
  public @Nullable TaskPort portTo(String queue) {
    return null;
  }

  @Override
  QueueStatus status(String queue) {
    return broker.queueStatus(queue);
  }

  @Override
  boolean isOneMachine() {
    return false;
  }

  /**
   * Returns the reply listener. The first call creates it.
   *
   * @param type the type of the reply queue, if this call creates it
   */
  private synchronized ReplyListener replies(QueueType type) {
    requireOpen();
    ReplyListener listener = replies;
    if (listener == null) {
      LostTaskDetector search = new LostTaskDetector(broker, wire(), pending(), control);
      listener =
          new ReplyListener(
              broker, wire(), type, ReplyListener.OF_CLIENTS, search.listeningFor(pending()));
      pending().awaitRepliesIn(listener::unreadQueues);
      search.start(listener::queue);
      replies = listener;
      lostTasks = search;
    }
    return listener;
  }

  /** Quorum if a configured queue is. A pool checks the type of another queue itself. */
  private QueueType replyQueueType() {
    return broker.settings().queues().values().stream()
            .anyMatch(queue -> queue.type() == QueueType.QUORUM)
        ? QueueType.QUORUM
        : QueueType.CLASSIC;
  }

  @Override
  public boolean isReplyQueueDeclared(String queue) {
    ReplyListener listener = replies;
    return listener == null || listener.isDeclared(queue);
  }

  @Override
  public void close() {
    ReplyListener listener;
    LostTaskDetector search;
    synchronized (this) {
      if (!markClosed()) {
        return;
      }
      listener = replies;
      search = lostTasks;
    }
    acceptances().await(broker.settings().confirmTimeout());
    if (search != null) {
      search.close();
    }
    queues.close();
    stored.close();
    endCalls("it may still run");
    control.close();
    Objects.requireNonNull(events()).close();
    if (listener != null) {
      listener.close();
    }
    if (ownsBroker) {
      broker.close();
    }
  }

  @Override
  public Broker broker() {
    return broker;
  }

  @Override
  public Revoker revoker() {
    return control::revoke;
  }
}
