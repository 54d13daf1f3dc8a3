package dev.warren.memory;

import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenSettings;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemPort;
import dev.warren.queue.MemoryQueues;
import dev.warren.transport.ControlBus;
import dev.warren.transport.DeadLetters;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Transport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Claimers;
import java.time.Clock;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transport of an application without RabbitMQ. Direct tasks and items wait in memory, workers
 * claim stored tasks from the store, and all else is a plain call. Thread-safe.
 */
@SuppressWarnings("this-escape") // no dead letter is requeued during the construction
public class LocalTransport implements Transport, LocalWorkers.Host {

  private final WarrenSettings settings;
  private final WireFormat wire;
  private final LocalWorkers.@Nullable Parent parent;
  private final KnownQueues known;
  private final MemoryQueues items;
  private final Set<String> declared = ConcurrentHashMap.newKeySet();
  private final OwnEngine ownEngine = new OwnEngine();
  private final Claimers claimers = new Claimers();
  private final LocalControlBus.Shared control = new LocalControlBus.Shared();
  private final MemoryDeadLetters deadLetters = new MemoryDeadLetters(this::requeue);
  private volatile @Nullable LocalWorkers workers; // written under this lock

  /** In a child of such an application, the tasks and items are those of its parent. */
  public LocalTransport(WarrenSettings settings, WireFormat wire) {
    this.settings = settings;
    this.wire = LocalWorkers.format(wire);
    this.parent =
        System.getProperty(LocalWorkers.PARENT) == null
            ? null
            : LocalWorkers.load().parent(this.wire);
    this.known = new KnownQueues(settings);
    this.items = new MemoryQueues(settings.queues()::containsKey);
    declared.addAll(settings.queues().keySet());
  }

  /**
   * Returns the queues of direct tasks. The first call creates them.
   *
   * @throws ConfigurationException if the worker is not on the class path
   */
  public synchronized LocalWorkers workers() {
    if (workers == null) {
      workers =
          LocalWorkers.load()
              .create(new LocalWorkers.Client(settings, wire, () -> items, parent, true, this));
    }
    return workers;
  }

  /** Opens a client's way to the direct tasks. */
  public TaskPort openPort(Consumer<ReplyMessage> listener) {
    return workers().open(listener);
  }

  public ItemPort items() {
    return parent == null ? items : parent;
  }

  public boolean isInChild() {
    return parent != null;
  }

  public Claimers claimers() {
    return claimers;
  }

  public ControlBus openBus() {
    return new LocalControlBus(control, wire);
  }

  public DeadLetters deadLetters() {
    return deadLetters;
  }

  /**
   * Gives the reply of a task that an engine has {@linkplain LocalEngine#adopt adopted} to its
   * caller.
   */
  public void reply(String address, WireMessage reply) {
    LocalWorkers made = workers;
    if (made != null) {
      made.reply(address, Objects.requireNonNull(wire.readReply(reply).value()));
    }
  }

  private void requeue(String queue, WireMessage task) {
    workers()
        .requeue(queue, Objects.requireNonNull(wire.readTask(task).value()), task.body().length);
  }

  @Override
  public void requireQueue(String queue) {
    if (!declared.contains(queue)) {
      throw new NoSuchQueueException(queue);
    }
  }

  @Override
  public boolean keepDeadLetter(String queue, Supplier<WireMessage> letter) {
    deadLetters.add(queue, letter.get());
    return true;
  }

  @Override
  public @Nullable LocalEngine engine() {
    return ownEngine.forClients();
  }

  @Override
  public QueueStatus queueStatus(String queue) {
    requireQueue(queue);
    LocalWorkers made = workers;
    QueueStatus direct =
        made == null ? new QueueStatus(queue, 0, null, 0, 0, 0) : made.status(queue);
    QueueSettings its = settingsInEffect(queue);
    return claimers.withStored(
        new QueueStatus(
            queue,
            direct.size(),
            its.isBounded() ? its.maxLength() : null,
            direct.consumers(),
            direct.due(),
            deadLetters.count(queue)));
  }

  @Override
  public State state() {
    return State.UP;
  }

  @Override
  public KnownQueues knownQueues() {
    return known;
  }

  @Override
  public QueueSettings settingsInEffect(String queue) {
    QueueSettings its = settings.queue(queue);
    return its.maxLength() == null && its.defaultMaxLength() != null
        ? its.withMaxLength(its.defaultMaxLength())
        : its;
  }

  @Override
  public void declare(String queue) {
    declared.add(queue);
  }

  @Override
  public boolean exists(String queue) {
    return declared.contains(queue);
  }

  @Override
  public boolean isTaskQueue(String queue) {
    return exists(queue);
  }

  @Override
  public @Nullable QueueCounts counts(String queue) {
    return null;
  }

  @Override
  public @Nullable QueueCounts intakeCount() {
    return null;
  }

  @Override
  public WarrenSettings settings() {
    return settings;
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  public OwnEngine ownEngine() {
    return ownEngine;
  }

  @Override
  public Supplier<String> childSocket() {
    return () -> workers().childSocket();
  }

  /** Drops the items and dead letters that a test has left. */
  public void clear() {
    items.clear();
    deadLetters.clear();
  }

  /** Forgets the queues that the settings do not name, for a test's next application. */
  public void forgetQueues() {
    declared.retainAll(settings.queues().keySet());
    control.pauses.clear();
    clear();
  }

  /** Drops the direct tasks that wait, and ends the workers of pools. */
  @Override
  public void close() {
    LocalWorkers made = workers;
    workers = null;
    if (made != null) {
      made.close();
    }
  }
}
