package dev.warren.worker.local;

import dev.warren.QueueStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenSettings;
import dev.warren.concurrent.Threads;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task queues in the memory of this process, by name. Thread-safe.
 *
 * <ul>
 *   <li>T1: Each task is in a queue, delayed, or taken. A task that follows from a taken one is
 *       added before that one is {@link #ended}. So {@link #hasWork} misses none.
 *   <li>T2: A caller waits while the arguments of the waiting tasks take too much of the heap.
 * </ul>
 */
final class TaskQueues {
  /** How often a wait looks at work that cannot wake it. */
  private static final long OTHER_WORK_MILLIS = 20;

  private static final Logger log = LoggerFactory.getLogger(TaskQueues.class);
  private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /** A worker of this process may still be starting. */
  private static final long UNSERVED_MILLIS = 3_000;

  private final WarrenSettings settings;
  private final LocalWorkers.Host host;
  private final ScheduledExecutorService timer;

  // guarded by this
  private final Map<String, TaskQueue> queues = new HashMap<>();
  private final Set<TaskQueue> watched = new HashSet<>();
  private long bytes;
  private int waitingCallers;
  private boolean isClosed;

  TaskQueues(WarrenSettings settings, LocalWorkers.Host host, ScheduledExecutorService timer) {
    this.settings = settings;
    this.host = host;
    this.timer = timer;
  }

  /** Returns a queue, and creates it if need be. */
  synchronized TaskQueue declare(String name) {
    return queues.computeIfAbsent(name, key -> new TaskQueue(name, settings.queue(name)));
  }

  /** Only its pool creates the queue of a pool. */
  private TaskQueue find(String name) {
    TaskQueue queue = queues.get(name);
    if (queue == null && Topology.isPoolQueue(name)) {
      throw new NoSuchQueueException(name);
    }
    if (queue == null) {
      host.requireQueue(name);
    }
    return queue == null ? declare(name) : queue;
  }

  /** Removes a queue, and returns its tasks. */
  synchronized List<TaskQueue.Entry> delete(TaskQueue queue) {
    queues.remove(queue.name);
    return drain(queue);
  }

  private synchronized List<TaskQueue.Entry> drain(TaskQueue queue) {
    List.copyOf(queue.delayed.keySet()).forEach(this::endDelay);
    List<TaskQueue.Entry> left = new ArrayList<>();
    while (queue.peek() != null) {
      left.add(remove(queue));
    }
    return left;
  }

  synchronized QueueStatus status(String name) {
    TaskQueue queue = find(name);
    int slots = queue.workers.stream().mapToInt(MemorySource::concurrency).sum();
    return new QueueStatus(name, queue.size(), queue.bound, slots, queue.due(), 0);
  }

  // --- adding ------------------------------------------------------------------------------------

  /** Adds the task of a caller, as {@link TaskPort#submit}. */
  void submit(String name, TaskMessage task, int size, boolean waitsForRoom)
      throws InterruptedException {
    TaskQueue queue;
    synchronized (this) {
      queue = find(name);
      if (isClosed || queue.isFull() || bytes > MAX_BYTES) {
        awaitRoom(queue, waitsForRoom);
      }
      add(new TaskQueue.Entry(queue, task, size), false);
    }
    queue.workers.forEach(MemorySource::wake);
  }

  private void awaitRoom(TaskQueue queue, boolean waitsForRoom) throws InterruptedException {
    Deadline patience = waitsForRoom ? Deadline.NEVER : Deadline.in(settings.publishTimeout());
    waitingCallers++;
    try {
      while (isClosed || queue.isFull() || (bytes > MAX_BYTES && queue.peek() != null)) { // T2
        if (isClosed || queue.isAbandoned) {
          throw new PoolClosedException("the queue '%s' is closed".formatted(queue.name));
        } else if (queue.isFull() && !waitsForRoom) {
          throw new QueueFullException(queue.name);
        } else if (patience.hasPassed()) {
          throw new WarrenException(
              "the arguments of the waiting tasks take %d MiB, and none began within %s; wait for results, use map, or give this JVM more memory"
                  .formatted(bytes >> 20, settings.publishTimeout()));
        }
        TimeUnit.NANOSECONDS.timedWait(this, patience.leftNanos());
      }
    } finally {
      waitingCallers--;
    }
  }

  /** Adds a task that follows another. It never waits for room. */
  void follow(String name, TaskMessage task, int size) {
    TaskQueue queue;
    synchronized (this) {
      queue = find(name);
      add(new TaskQueue.Entry(queue, task, size), true);
    }
    queue.workers.forEach(MemorySource::wake);
  }

  private void add(TaskQueue.Entry entry, boolean isDue) {
    TaskQueue queue = entry.queue();
    Instant eta = entry.task().eta();
    if (eta != null && eta.isAfter(host.clock().instant())) {
      delay(entry, Duration.between(host.clock().instant(), eta));
      return;
    }
    bytes += entry.bytes();
    if (isDue) {
      queue.addDue(entry);
    } else {
      queue.add(entry);
    }
    if (queue.workers.isEmpty() && watched.add(queue)) {
      Threads.later(timer, UNSERVED_MILLIS, () -> warnIfUnserved(queue));
    }
  }

  private synchronized void warnIfUnserved(TaskQueue queue) {
    if (queue.workers.isEmpty() && queue.peek() != null) {
      log.warn(
          "Tasks wait in queue '{}', which no worker of this process consumes. Give it one, with Warren.local(tasks), Worker.builder(warren), or warren.worker.queues in Spring; resume the queue if it is paused; or use warren.pool(4, MyTasks.class)",
          queue.name);
    } else {
      watched.remove(queue);
    }
  }

  /** Brings a task again after a wait, ahead of new ones. */
  synchronized void delay(TaskQueue.Entry entry, Duration wait) {
    try {
      entry.queue().delayed.put(entry, host.after(wait, () -> endDelay(entry), timer));
    } catch (RejectedExecutionException closed) {
      log.trace("Task {} is dropped with its Warren", entry.task().id());
    }
  }

  private synchronized void endDelay(TaskQueue.Entry entry) {
    Future<?> alarm = entry.queue().delayed.remove(entry);
    if (alarm != null) {
      alarm.cancel(false);
      bytes += entry.bytes();
      entry.queue().addDue(entry.due());
      entry.queue().workers.forEach(MemorySource::wake);
    }
  }

  /** Lets cancelled tasks come at once, so that nobody waits for their times. */
  synchronized void endDelaysOf(Predicate<String> isRevoked) {
    queues.values().stream()
        .flatMap(queue -> queue.delayed.keySet().stream())
        .filter(entry -> isRevoked.test(entry.task().id()))
        .toList()
        .forEach(this::endDelay);
  }

  /** Returns tasks of one queue that have not begun to its front, in their order. */
  void giveBack(List<TaskQueue.Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    TaskQueue queue = entries.get(0).queue();
    synchronized (this) {
      for (int i = entries.size() - 1; i >= 0; i--) {
        bytes += entries.get(i).bytes();
        queue.addFirst(entries.get(i));
      }
    }
    queue.workers.forEach(MemorySource::wake);
  }

  // --- taking ------------------------------------------------------------------------------------

  /**
   * Takes the first task of a queue, and the plain calls of the same name behind it. If it returns
   * any, the caller must call {@link #ended}.
   *
   * @param together returns how many tasks may run together with a first one; 0 leaves it there
   * @param slots no slot takes more than its share of the waiting tasks
   */
  synchronized List<TaskQueue.Entry> take(
      TaskQueue queue, Function<TaskQueue.Entry, Integer> together, int slots) {
    TaskQueue.Entry first = queue.peek();
    int count = first == null ? 0 : together.apply(first);
    if (first == null || count == 0) {
      return List.of();
    }
    count = Math.min(count, 1 + (queue.size() + queue.due() - 1) / slots);
    List<TaskQueue.Entry> run = new ArrayList<>(count);
    long size = 0;
    for (TaskQueue.Entry next = first;
        next != null && (run.isEmpty() || (run.size() < count && joins(next, first, size)));
        next = queue.peek()) {
      run.add(remove(queue));
      size += next.bytes();
    }
    queue.taken++;
    return List.copyOf(run);
  }

  /** As {@link #take}, for the first task that is wanted. Returns null if there is none. */
  synchronized TaskQueue.@Nullable Entry takeFirst(
      TaskQueue queue, Predicate<TaskMessage> isWanted) {
    TaskQueue.Entry entry = queue.remove(isWanted);
    if (entry != null) {
      bytes -= entry.bytes();
      queue.taken++;
      notifyAll();
    }
    return entry;
  }

  /** Drops all tasks that wait. */
  synchronized void clear() {
    List.copyOf(queues.values()).forEach(this::drain);
  }

  private static boolean joins(TaskQueue.Entry next, TaskQueue.Entry first, long bytes) {
    return next.isPlain()
        && next.task().task().equals(first.task().task())
        && bytes + next.bytes() <= CallRun.MAX_BYTES;
  }

  private TaskQueue.Entry remove(TaskQueue queue) {
    TaskQueue.Entry entry = queue.remove();
    bytes -= entry.bytes();
    if (waitingCallers > 0) {
      notifyAll();
    }
    return entry;
  }

  synchronized boolean hasWaiting(List<TaskQueue> some) {
    for (TaskQueue queue : some) {
      if (queue.peek() != null) {
        return true;
      }
    }
    return false;
  }

  /** Records that what {@link #take} has returned is settled. */
  synchronized void ended(TaskQueue queue) {
    queue.taken--;
    if (waitingCallers > 0) {
      notifyAll();
    }
  }

  /** Waits until a queue has no work, or is abandoned. */
  synchronized void awaitIdle(TaskQueue queue, BooleanSupplier hasOtherWork) {
    waitingCallers++;
    try {
      while ((queue.hasWork() || hasOtherWork.getAsBoolean()) && !queue.isAbandoned && !isClosed) {
        wait(OTHER_WORK_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      waitingCallers--;
    }
  }

  /** Lets nobody wait for the tasks of a queue any more. */
  synchronized void abandon(TaskQueue queue) {
    queue.isAbandoned = true;
    notifyAll();
  }

  /** Returns whether a queue is that of a pool of this process. */
  synchronized boolean isOfPool(String name) {
    return Topology.isPoolQueue(name) && queues.containsKey(name);
  }

  /** Returns how many runs are not settled. */
  synchronized int running() {
    return queues.values().stream().mapToInt(queue -> queue.taken).sum();
  }

  /** Returns whether a task runs, or waits in a queue that has a worker. */
  synchronized boolean hasWork() {
    return queues.values().stream().anyMatch(TaskQueue::hasWork);
  }

  /** Removes the tasks of queues without a worker, and those that no worker knows. */
  synchronized List<TaskQueue.Entry> removeUnserved() {
    List<TaskQueue.Entry> removed = new ArrayList<>();
    for (TaskQueue queue : queues.values()) {
      while (queue.workers.isEmpty() && queue.peek() != null) {
        removed.add(remove(queue));
      }
      for (TaskQueue.Entry entry : List.copyOf(queue.delayed.keySet())) {
        if (queue.workers.isEmpty() || entry.unknownSince() != null) {
          Objects.requireNonNull(queue.delayed.remove(entry)).cancel(false);
          removed.add(entry);
        }
      }
    }
    notifyAll();
    return removed;
  }

  /** Fails the callers that wait for room, and all later ones. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }
}
