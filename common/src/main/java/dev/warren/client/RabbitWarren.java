package dev.warren.client;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.BoundedQueue;
import dev.warren.CallInterceptor;
import dev.warren.JoinableQueue;
import dev.warren.PayloadCodec;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.result.CallbackRunner;
import dev.warren.client.result.PendingResults;
import dev.warren.client.result.ResultReader;
import dev.warren.client.result.Revoker;
import dev.warren.client.stored.RabbitStoredTasks;
import dev.warren.client.submit.Acceptances;
import dev.warren.client.submit.ClientContext;
import dev.warren.client.submit.InputFeeders;
import dev.warren.client.submit.Interceptors;
import dev.warren.client.submit.UnservedQueues;
import dev.warren.control.ControlSender;
import dev.warren.control.LostTaskDetector;
import dev.warren.process.LocalWorkers;
import dev.warren.process.ProcessOrders;
import dev.warren.queue.ItemQueues;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerUris;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Threads;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.event.SentEvents;
import dev.warren.rabbit.inprocess.InProcessBroker;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.type.TypeReference;

/**
 * The implementation of {@link Warren} on a {@link Broker}. All pools share the connections and one
 * reply queue.
 */
public final class RabbitWarren implements Warren, ClientContext {

  private static final Logger log = LoggerFactory.getLogger(RabbitWarren.class);

  private final Broker broker;
  private final boolean ownsBroker;
  private final WireFormat wire;
  private final PendingResults pending;
  private final ResultReader results;
  private final ControlSender control;
  private final CallbackRunner callbacks = new CallbackRunner(CallbackRunner.LIMIT);
  private final InputFeeders feeders;
  private final ItemQueues queues;
  private final SentEvents events;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-retry");
  private final Acceptances acceptances = new Acceptances(timer);

  /** Whether the queues of earlier pools are replicated, by name. */
  private final Map<String, Boolean> replicatedQueues = new ConcurrentHashMap<>();

  private final WarrenTelemetry telemetry;
  private final OwnedPools owned;
  private final UnservedQueues unserved;
  private final Deque<Runnable> closedLast = new ArrayDeque<>(); // guarded by this
  private final Interceptors interceptors = new Interceptors();
  private final RabbitStoredTasks stored;
  private final StoredTasks storedForCallers;
  private volatile @Nullable ReplyListener replies; // set once, under this lock
  private @Nullable LostTaskDetector lostTasks; // guarded by this
  private volatile boolean closed;

  private RabbitWarren(
      Broker broker,
      WireFormat wire,
      WarrenTelemetry telemetry,
      boolean ownsBroker,
      UnaryOperator<StoredTasks> around) {
    this.broker = broker;
    this.telemetry = telemetry.on(broker.consuming()::node);
    this.owned = new OwnedPools(broker, timer);
    this.unserved = new UnservedQueues(broker.inProcess(), timer);
    this.wire = wire;
    this.ownsBroker = ownsBroker;
    this.results = new ResultReader(wire);
    this.pending = new PendingResults(broker.settings().maxPending());
    this.control = new ControlSender(broker, wire);
    this.events = new SentEvents(broker, wire);
    this.queues = new ItemQueues(broker, wire, this::requireOpen);
    this.feeders = new InputFeeders(broker.settings().publishTimeout(), this.telemetry);
    this.stored = new RabbitStoredTasks(this);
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

  /** Starts a broker in this process; see {@link Warren#local(WarrenSettings, Object...)}. */
  public static Warren local(WarrenSettings settings, List<Object> tasks) {
    for (Object object : tasks) {
      if (object instanceof Class<?> type) {
        throw new IllegalArgumentException(
            "Warren.local takes objects: pass new %1$s(), or run the class in processes with pool(4, %1$s.class)"
                .formatted(type.getSimpleName()));
      }
    }
    InProcessBroker inProcess = new InProcessBroker();
    Broker broker = new Broker(inProcess, settings, "warren-client");
    broker.start();
    WireFormat wire = new WireFormat(settings.maxMessageBytes());
    RabbitWarren warren =
        new RabbitWarren(broker, wire, WarrenTelemetry.NONE, true, UnaryOperator.identity());
    warren.closeLast(inProcess::close);
    try {
      if (!tasks.isEmpty()) {
        LocalWorkers.load().start(warren, tasks);
      }
      return warren;
    } catch (RuntimeException e) {
      warren.close();
      throw e;
    }
  }

  /**
   * Adds an action to the end of {@link #close}, before those that were added earlier.
   *
   * @throws PoolClosedException if this Warren is closed
   */
  public synchronized void closeLast(Runnable action) {
    requireOpen();
    closedLast.push(action);
  }

  /** Returns a Warren on a broker connection that the caller opens and closes. */
  public static Warren on(Broker broker, WireFormat wire, WarrenTelemetry telemetry) {
    return on(broker, wire, telemetry, UnaryOperator.identity());
  }

  /** As above, with stored tasks that know the transactions of a framework. */
  public static Warren on(
      Broker broker,
      WireFormat wire,
      WarrenTelemetry telemetry,
      UnaryOperator<StoredTasks> around) {
    return new RabbitWarren(broker, wire, telemetry, false, around);
  }

  @Override
  public WorkerPool pool() {
    return pool(broker.settings().defaultQueue());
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
    return new RabbitWorkerPool(this, queue, listener::queue, null);
  }

  @Override
  public Warren intercept(CallInterceptor interceptor) {
    interceptors.add(interceptor);
    return this;
  }

  @Override
  public Warren codec(PayloadCodec codec) {
    wire.payloads().add(codec);
    return this;
  }

  @Override
  public ResultReader results() {
    return results;
  }

  @Override
  public Interceptors interceptors() {
    return interceptors;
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
  public long unacceptedTasks() {
    return acceptances.unaccepted();
  }

  @Override
  public UnservedQueues unserved() {
    return unserved;
  }

  @Override
  public boolean belongsToSpring() {
    return !ownsBroker;
  }

  @Override
  public Acceptances acceptances() {
    return acceptances;
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, int maxSize, Class<T> type) {
    return queues.open(name, QueueSettings.bounded(maxSize), wire.mapper().constructType(type));
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, QueueSettings settings, TypeReference<T> type) {
    return queues.open(name, settings, wire.mapper().getTypeFactory().constructType(type));
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, int maxSize, Class<T> type) {
    return queues.openJoinable(
        name, QueueSettings.bounded(maxSize), wire.mapper().constructType(type));
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(
      String name, QueueSettings settings, TypeReference<T> type) {
    return queues.openJoinable(name, settings, wire.mapper().getTypeFactory().constructType(type));
  }

  @Override
  public WorkerPool pool(ProcessPoolSettings settings) {
    requireOpen();
    if (settings.taskClasses().isEmpty()) {
      return pool(settings.running(demoTasks()));
    }
    if (Boolean.getBoolean(ProcessOrders.STARTING)) {
      throw new ConfigurationException(
          "a process of a pool creates a pool while it starts, which would never end; the classes in ProcessPoolSettings.running(...) must only have tasks, and no code that uses them",
          null);
    }
    String queue = Topology.newPoolQueue();
    ReplyListener listener = replies(replyQueueType()).awaitOpen();
    RabbitWorkerPool pool = new RabbitWorkerPool(this, queue, listener::queue, settings);
    try {
      owned.open(pool);
      requireOpen(); // close() may not have seen the pool
    } catch (RuntimeException e) {
      pool.terminate();
      throw e instanceof RejectedExecutionException ? closed() : e;
    }
    return new ProcessPool(pool);
  }

  private static Class<?> demoTasks() {
    try {
      return Class.forName(
          "dev.warren.demo.AllDemoTasks", false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException(
          "name the classes that have the pool's tasks: warren.pool(4, MyTasks.class); for the demo tasks, put examples/demo-worker/target/classes on the class path",
          e);
    }
  }

  OwnedPools owned() {
    return owned;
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
      LostTaskDetector search = new LostTaskDetector(broker, wire, pending, control);
      listener = new ReplyListener(broker, wire, type, search.listeningFor(pending));
      pending.awaitRepliesIn(listener::unreadQueues);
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
      if (closed) {
        return;
      }
      closed = true;
      listener = replies;
      search = lostTasks;
    }
    acceptances.await(broker.settings().confirmTimeout());
    if (search != null) {
      search.close();
    }
    queues.close();
    stored.close();
    timer.shutdownNow();
    feeders.endAll();
    pending.failAll(
        id ->
            new PoolClosedException(
                "closed before task " + id + " had a result; it may still run"));
    acceptances.report();
    feeders.close();
    owned.endAll();
    callbacks.close();
    results.close();
    control.close();
    events.close();
    if (listener != null) {
      listener.close();
    }
    if (ownsBroker) {
      broker.close();
    }
    closedLast.forEach(Runnable::run); // nothing is added any more
  }

  @Override
  public void requireOpen() {
    if (closed) {
      throw closed();
    }
  }

  private static PoolClosedException closed() {
    return new PoolClosedException("this Warren is closed");
  }

  @Override
  public Broker broker() {
    return broker;
  }

  @Override
  public WireFormat wire() {
    return wire;
  }

  @Override
  public PendingResults pending() {
    return pending;
  }

  @Override
  public CallbackRunner callbacks() {
    return callbacks;
  }

  @Override
  public Revoker revoker() {
    return control::revoke;
  }

  @Override
  public WarrenTelemetry telemetry() {
    return telemetry;
  }

  @Override
  public SentEvents events() {
    return events;
  }

  @Override
  public InputFeeders feeders() {
    return feeders;
  }

  @Override
  public ScheduledExecutorService timer() {
    return timer;
  }
}
