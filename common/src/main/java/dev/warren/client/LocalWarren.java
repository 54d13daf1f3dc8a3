package dev.warren.client;

import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.result.Revoker;
import dev.warren.concurrent.TaskWaits;
import dev.warren.concurrent.Threads;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemQueues;
import dev.warren.queue.MemoryQueues;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Warren} without a broker. Its tasks and items wait in the memory of this process, or, in
 * a child, in that of its parent.
 */
public final class LocalWarren extends WarrenClient {
  private static final Logger log = LoggerFactory.getLogger(LocalWarren.class);
  private static final Duration POLL = Duration.ofMillis(2);

  /** How long all tasks may wait on queues of items before {@link #close} ends their waits. */
  private static final Duration MAX_STANDSTILL = Duration.ofSeconds(1);

  private final MemoryQueues items;
  private final AtomicInteger unserved = new AtomicInteger(); // tasks that close() has dropped

  private final LocalWorkers.@Nullable Parent parent;
  private volatile @Nullable LocalWorkers workers; // set once, under this lock, as is the next
  private volatile @Nullable TaskPort port;

  private LocalWarren(
      WarrenSettings settings, WireFormat wire, LocalWorkers.@Nullable Parent parent) {
    MemoryQueues items = new MemoryQueues(settings.queues()::containsKey);
    super(
        settings,
        wire,
        WarrenTelemetry.NONE,
        null,
        ItemQueues.on(() -> parent == null ? items : parent, wire));
    this.parent = parent;
    this.items = items;
  }

  /** See {@link Warren#local(WarrenSettings, Object...)}. */
  public static Warren start(WarrenSettings settings, List<Object> tasks) {
    for (Object object : tasks) {
      if (object instanceof Class<?> type) {
        throw new IllegalArgumentException(
            "Warren.local takes objects: pass new %1$s(), or run the class in processes with pool(4, %1$s.class)"
                .formatted(type.getSimpleName()));
      }
    }
    LocalWarren warren =
        new LocalWarren(
            settings, new WireFormat(LocalWorkers.maxBytes(settings.maxMessageBytes())), null);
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

  /** Returns the Warren of a child process, which has the tasks and queues of its parent. */
  public static Warren inChild(
      WarrenSettings settings, WireFormat wire, LocalWorkers.Parent parent) {
    return new LocalWarren(settings, wire, parent);
  }

  /** Returns the workers of this Warren. The first call creates their queues. */
  public synchronized LocalWorkers workers() {
    requireOpen();
    if (parent != null) {
      throw new ConfigurationException(
          "a child process cannot add workers to the Warren of its parent; create the pool in the parent, and pass its queueName() to warren.pool(name)",
          null);
    }
    LocalWorkers made = workers;
    if (made == null) {
      made =
          LocalWorkers.load()
              .create(
                  new LocalWorkers.Client(
                      settings(), wire(), () -> items, null, false, new LocalWorkers.Host() {}));
      workers = made;
    }
    return made;
  }

  private TaskPort port() {
    TaskPort open = port;
    return open == null ? openPort() : open;
  }

  private synchronized TaskPort openPort() {
    TaskPort open = port;
    if (open == null) {
      open = (parent == null ? workers() : parent).open(pending()::onReply);
      port = open;
    }
    return open;
  }

  @Override
  public WorkerPool pool(String queue) {
    requireOpen();
    WarrenSettings.requireQueueName("a pool's queue", queue);
    return new QueuePool(this, queue, port()::replyQueue, null);
  }

  @Override
  QueuePool ownPool(String queue, ProcessPoolSettings processes) {
    return localPool(workers(), port(), queue, processes);
  }

  @Override
  public StoredTasks stored() {
    throw new ConfigurationException(
        "Warren.local() has no stored tasks; use a Spring application with warren.embedded=true, or Warren.connect(uri)",
        null);
  }

  @Override
  public TaskPort portTo(String queue) {
    return port();
  }

  @Override
  public List<Object> receivers(String queue, String task) {
    LocalWorkers own = workers;
    return own == null ? List.of() : own.receivers(queue, task);
  }

  @Override
  public Revoker revoker() {
    return ids -> port().revoke(ids);
  }

  @Override
  QueueStatus status(String queue) {
    return port().status(queue);
  }

  @Override
  public void close() {
    LocalWorkers own = workers;
    // A task or a callback would wait for itself.
    boolean hasRunAll =
        own == null || (!TaskWaits.isInSlot() && !callbacks().isInCallback() && finishWork(own));
    long itemsOfMaps = feeders().unfinishedItems(); // they begin to fail with the next line
    if (!markClosed()) {
      return;
    }
    int dropped = parent == null ? unserved.get() + pending().size() : 0;
    if (dropped > 0 || (parent == null && itemsOfMaps > 0)) {
      log.warn(
          "Warren is closed with {} unfinished tasks or chunks, and {} items of maps. They are dropped: {}",
          dropped,
          itemsOfMaps,
          hasRunAll
              ? "no worker of their queues can run them"
              : "close() was interrupted, or called by a task or a callback");
    }
    boolean isInterrupted = Thread.interrupted();
    queues.close();
    endCalls(parent == null ? "it is dropped" : "it may still run");
    if (own != null) {
      own.close();
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for all that has a worker. Returns false if the thread is interrupted. */
  private boolean finishWork(LocalWorkers own) {
    long moves = -1;
    Deadline standstill = Deadline.NEVER;
    Deadline sweep = Deadline.in(MAX_STANDSTILL);

    // Work passes between the three, so one look at each may miss it.
    for (int idleLooks = 0; idleLooks < 3; ) {
      feeders().finishAll();
      if (!own.hasWork()
          && !feeders().isSending()
          && !callbacks().isBusy()
          && !results().isBusy()) {
        idleLooks++;
        continue;
      }
      idleLooks = 0;
      if (sweep.hasPassed()) { // a task may wait for those
        unserved.addAndGet(own.dropUnserved());
        sweep = Deadline.in(MAX_STANDSTILL);
      }
      int running = own.running();
      if (running == 0 || items.waitingTasks() < running || items.moves() != moves) {
        moves = items.moves();
        standstill = Deadline.in(MAX_STANDSTILL);
      } else if (standstill.hasPassed()) {
        items.closeHandles(); // only the thread that closes could have served those tasks
      }
      if (!Threads.sleep(POLL)) {
        return false;
      }
    }
    return true;
  }
}
