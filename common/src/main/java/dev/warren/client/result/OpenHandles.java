package dev.warren.client.result;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The handles that one run of a task has created. They tell its worker what the run may be waiting
 * for. Thread-safe.
 */
@NullMarked
public final class OpenHandles {
  private static final int FEW = 64;
  private static final ThreadLocal<@Nullable OpenHandles> CURRENT = new ThreadLocal<>();

  private record Handle(Future<?> end, Supplier<@Nullable String> queue) {}

  private final List<Handle> handles = new ArrayList<>(); // guarded by this, as is the next
  private int pruneAt = FEW;
  private volatile @Nullable Future<?> stage;

  private OpenHandles() {}

  /** Collects the handles that the calling thread creates from now on. */
  public static OpenHandles begin() {
    OpenHandles fresh = new OpenHandles();
    CURRENT.set(fresh);
    return fresh;
  }

  /** Lets the work of an executor add its handles to those of the calling thread. */
  public static Executor propagate(Executor executor) {
    OpenHandles callers = CURRENT.get();
    return callers == null ? executor : work -> executor.execute(() -> callers.collectDuring(work));
  }

  private void collectDuring(Runnable work) {
    OpenHandles before = CURRENT.get();
    CURRENT.set(this);
    try {
      work.run();
    } finally {
      CURRENT.set(before);
    }
  }

  /**
   * Notes that the calling thread waits for a dependent stage of a task's future. On an executor of
   * the application, such a stage may create handles that this class cannot see.
   */
  public static void awaitsStage(Future<?> stage) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.stage = stage;
    }
  }

  /** Whether the calling thread is a slot of a worker. */
  public static boolean isInSlot() {
    return CURRENT.get() != null;
  }

  /**
   * Adds a handle, if the calling thread is a slot.
   *
   * @param queue returns the queue of its task without blocking; null while that is unknown
   */
  public static void add(Future<?> end, Supplier<@Nullable String> queue) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.add(new Handle(end, queue));
    }
  }

  private synchronized void add(Handle handle) {
    if (handles.size() >= pruneAt) {
      handles.removeIf(one -> one.end.isDone());
      pruneAt = FEW + 2 * handles.size();
    }
    handles.add(handle);
  }

  /**
   * Whether one of the oldest unfinished tasks is in one of these queues, or an unseen one may be.
   */
  public synchronized boolean needsAny(Collection<String> queues) {
    List<Handle> open = handles.stream().filter(one -> !one.end.isDone()).limit(FEW).toList();
    if (open.isEmpty()) {
      Future<?> awaited = stage;
      return awaited != null && !awaited.isDone();
    }
    return open.stream()
        .map(one -> one.queue.get())
        .anyMatch(queue -> queue != null && queues.contains(queue));
  }

  /** Lets go of the handles and their results. */
  public synchronized void clear() {
    handles.clear();
    stage = null;
  }
}
