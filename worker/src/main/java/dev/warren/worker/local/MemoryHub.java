package dev.warren.worker.local;

import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.concurrent.Threads;
import dev.warren.process.LocalWorkers;
import dev.warren.process.OwnProcesses;
import dev.warren.process.ProcessOrders;
import dev.warren.process.TaskPort;
import dev.warren.process.WorkerProcessPool;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.worker.process.ChildServer;
import dev.warren.worker.slot.Revocations;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The task queues in the memory of this process, with the callers that fill them and the workers
 * that take from them. Thread-safe.
 */
public final class MemoryHub implements LocalWorkers {
  private final Client client;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-local");
  private final Revocations revocations = new Revocations();
  private final TaskQueues queues;
  private final LocalReplies replies;
  private final List<MemoryWorker> workers = new CopyOnWriteArrayList<>();

  private @Nullable ChildServer children; // guarded by this, as are the next two
  private @Nullable TaskPort elsewhere;
  private boolean isClosed;

  public MemoryHub(Client client) {
    this.client = client;
    this.queues = new TaskQueues(client.settings(), client.host(), timer);
    this.replies = new LocalReplies(this, client.wire(), timer);
    revocations.onRevoked(ids -> {
      queues.endDelaysOf(revocations::isRevoked);
      workers.forEach(worker -> worker.source().interruptRevoked());
    });
  }

  Host host() {
    return client.host();
  }

  Client client() {
    return client;
  }

  TaskQueues queues() {
    return queues;
  }

  LocalReplies replies() {
    return replies;
  }

  public Revocations revocations() {
    return revocations;
  }

  /** Keeps a worker until it has stopped. */
  synchronized void add(MemoryWorker worker) {
    if (isClosed) {
      throw new PoolClosedException("this Warren is closed");
    }
    workers.add(worker);
  }

  void remove(MemoryWorker worker) {
    workers.remove(worker);
  }

  /** Sends a task that follows another. */
  void follow(String queue, TaskMessage task, int bytes) throws InterruptedException {
    if (isHere(queue)) {
      queues.follow(queue, task, bytes);
    } else {
      elsewhere().submit(queue, task, bytes, true);
    }
  }

  private boolean isHere(String queue) {
    return client.elsewhere() == null || queues.isOfPool(queue);
  }

  private synchronized TaskPort elsewhere() {
    if (elsewhere == null) {
      elsewhere = Objects.requireNonNull(client.elsewhere()).open(reply -> {});
    }
    return elsewhere;
  }

  @Override
  public TaskPort open(Consumer<ReplyMessage> listener) {
    TaskPort other = client.elsewhere() == null ? null : client.elsewhere().open(listener);
    // One address serves both, so that a chain may pass from here to there.
    String address =
        other == null ? ReplyListener.OF_CLIENTS + TaskIds.nextLocal() : other.replyQueue();
    replies.listen(address, listener);
    return new Port(address, other);
  }

  private final class Port implements TaskPort {
    private final String address;
    private final @Nullable TaskPort other;

    Port(String address, @Nullable TaskPort other) {
      this.address = address;
      this.other = other;
    }

    @Override
    public String replyQueue() {
      return address;
    }

    @Override
    public void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom)
        throws InterruptedException {
      if (other != null && !isHere(queue)) {
        other.submit(queue, task, bytes, waitsForRoom);
      } else if (ChordMessage.is(task)) {
        replies.awaitResults(queue, task);
      } else {
        queues.submit(queue, task, bytes, waitsForRoom);
      }
    }

    @Override
    public void revoke(Collection<String> ids) {
      revocations.revoke(ids, true);
      if (other != null) {
        other.revoke(ids);
      }
    }

    @Override
    public QueueStatus status(String queue) {
      return other == null || isHere(queue) ? queues.status(queue) : other.status(queue);
    }

    @Override
    public void close() {
      replies.forget(address);
      if (other != null) {
        other.close();
      }
    }
  }

  @Override
  public OwnProcesses prepare(
      String queue,
      ProcessPoolSettings settings,
      ProcessOrders orders,
      WorkerProcessPool.Listener listener) {
    return new LocalPool(this, queue, settings, orders, listener);
  }

  @Override
  public synchronized String childSocket() {
    if (children == null) {
      children = new ChildServer(this, client.items(), client.wire());
    }
    return children.socket();
  }

  @Override
  public QueueStatus status(String queue) {
    return queues.status(queue);
  }

  @Override
  public void requeue(String queue, TaskMessage task, int bytes) {
    queues.follow(queue, task, bytes);
  }

  @Override
  public void reply(String address, ReplyMessage reply) {
    replies.send(address, reply);
  }

  /** Drops all tasks that wait, at the end of a test. */
  public void clear() {
    queues.clear();
  }

  @Override
  public List<Object> receivers(String queue, String task) {
    return workers.stream().flatMap(worker -> worker.receiver(queue, task).stream()).toList();
  }

  @Override
  public int running() {
    return queues.running();
  }

  @Override
  public synchronized boolean hasWork() {
    return queues.hasWork() || (children != null && children.hasOpenMaps());
  }

  @Override
  public int dropUnserved() {
    List<TaskQueue.Entry> dropped = queues.removeUnserved();
    TaskError why = new TaskError(TaskError.WARREN_CLOSED, "no worker can run it", null);
    for (TaskQueue.Entry entry : dropped) {
      TaskMessage task = entry.task();
      replies.end(
          entry.queue().name, task, LocalReplies.failure(task.id(), TaskStatus.FAILURE, why));
    }
    return dropped.size();
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    queues.close();
    workers.forEach(worker -> worker.stop(Duration.ZERO));
    timer.shutdownNow();
    synchronized (this) {
      if (children != null) {
        children.close();
      }
    }
  }
}
