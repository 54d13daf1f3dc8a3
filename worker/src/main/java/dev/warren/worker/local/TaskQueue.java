package dev.warren.worker.local;

import dev.warren.QueueSettings;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.codec.PackedValues;
import dev.warren.worker.execute.DeliveryInfo;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that wait in one queue in memory. Tasks that come again go first, and do not count for
 * the bound. Guarded by the lock of its {@link TaskQueues}.
 */
final class TaskQueue {
  /**
   * A task in a queue.
   *
   * @param bytes the size of its arguments
   * @param unknownSince when a worker first did not know it, or null
   */
  record Entry(TaskQueue queue, TaskMessage task, int bytes, @Nullable Instant unknownSince) {
    Entry with(TaskMessage changed) {
      return new Entry(queue, changed, bytes, unknownSince);
    }

    /** Returns whether nothing but its id and its arguments tells it from other calls. */
    boolean isPlain() {
      return task.args() instanceof PackedValues
          && task.headers().isEmpty()
          && task.canvas().equals(Canvas.NONE)
          && task.attempt() == 1
          && task.priority() == null
          && task.expires() == null
          && task.softTimeLimit() == null
          && task.timeLimit() == null;
    }
  }

  final String name;
  final @Nullable Integer bound;
  final Map<String, @Nullable Object> delivery;
  final List<MemoryWorker> workers = new CopyOnWriteArrayList<>();

  /** The tasks that wait for a time, with what brings each. */
  final IdentityHashMap<Entry, Future<?>> delayed = new IdentityHashMap<>();

  /** How many runs of its tasks are not settled. */
  int taken;

  boolean isAbandoned;

  private final int maxPriority;
  private final Deque<Entry> due = new ArrayDeque<>();
  private final List<Deque<Entry>> byPriority = new ArrayList<>();
  private int size;

  TaskQueue(String name, QueueSettings settings) {
    Integer max = settings.maxLength() == null ? settings.defaultMaxLength() : settings.maxLength();
    this.name = name;
    this.bound = max == null || max <= 0 ? null : max;
    this.delivery = DeliveryInfo.of(name);
    this.maxPriority = Objects.requireNonNullElse(settings.maxPriority(), 0);
    for (int priority = 0; priority <= maxPriority; priority++) {
      byPriority.add(new ArrayDeque<>());
    }
  }

  /** Returns whether a task runs, or waits for a worker that the queue has. */
  boolean hasWork() {
    return taken > 0
        || (!workers.isEmpty()
            && (peek() != null
                || delayed.keySet().stream().anyMatch(entry -> entry.unknownSince == null)));
  }

  boolean isFull() {
    return bound != null && size >= bound;
  }

  int size() {
    return size;
  }

  int due() {
    return due.size();
  }

  void add(Entry entry) {
    Integer priority = entry.task.priority();
    byPriority.get(priority == null ? 0 : Math.min(priority, maxPriority)).addLast(entry);
    size++;
  }

  /** Adds a task that comes again, behind others of that kind. */
  void addDue(Entry entry) {
    due.addLast(entry);
  }

  /** Puts a task that has not begun back to the front. */
  void addFirst(Entry entry) {
    due.addFirst(entry);
  }

  @Nullable Entry peek() {
    return front().peekFirst();
  }

  Entry remove() {
    size -= due.isEmpty() ? 1 : 0;
    return front().removeFirst();
  }

  private Deque<Entry> front() {
    for (int priority = maxPriority; priority >= 0 && due.isEmpty(); priority--) {
      if (!byPriority.get(priority).isEmpty()) {
        return byPriority.get(priority);
      }
    }
    return due;
  }
}
