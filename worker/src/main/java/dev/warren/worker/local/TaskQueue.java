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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
   * @param dueNanos since when it waits for a slot, by {@link System#nanoTime}
   */
  record Entry(
      TaskQueue queue, TaskMessage task, int bytes, @Nullable Instant unknownSince, long dueNanos) {

    Entry(TaskQueue queue, TaskMessage task, int bytes) {
      this(queue, task, bytes, null, System.nanoTime());
    }

    /** Returns this entry as one that is due from now on. */
    Entry due() {
      return new Entry(queue, task, bytes, unknownSince, System.nanoTime());
    }

    Entry with(TaskMessage changed) {
      return new Entry(queue, changed, bytes, unknownSince, dueNanos);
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
  final CopyOnWriteArrayList<MemorySource> workers = new CopyOnWriteArrayList<>();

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

  /** Removes the first task that is wanted; null if there is none. */
  @Nullable Entry remove(Predicate<TaskMessage> isWanted) {
    for (Deque<Entry> line :
        Stream.concat(Stream.of(due), byPriority.reversed().stream()).toList()) {
      for (Iterator<Entry> entries = line.iterator(); entries.hasNext(); ) {
        Entry entry = entries.next();
        if (isWanted.test(entry.task)) {
          entries.remove();
          size = byPriority.stream().mapToInt(Deque::size).sum();
          return entry;
        }
      }
    }
    return null;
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
