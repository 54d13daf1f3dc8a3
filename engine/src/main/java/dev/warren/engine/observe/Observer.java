package dev.warren.engine.observe;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.ObservedTask.Call;
import dev.warren.engine.task.ObservedTask.Step;
import dev.warren.engine.task.TaskState;
import dev.warren.time.TokenBucket;
import dev.warren.wire.codec.ShortText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores what events say about tasks. Thread-safe.
 *
 * <ul>
 *   <li>O1: At most {@code rate} tasks per second are stored, chosen at random, and all that fail,
 *       are retried or cancelled.
 *   <li>O2: All events of a stored task are stored. The last 100,000 other tasks are remembered in
 *       brief, because a failure repeats neither the task's name nor its arguments.
 *   <li>O3: {@link #dropped} counts each missing task once: when it ends, or is forgotten before.
 * </ul>
 */
public final class Observer {

  private static final Logger log = LoggerFactory.getLogger(Observer.class);

  /** With some 600 bytes each. */
  private static final int MOST_SKIPPED = 100_000;

  /** The longest arguments and results that are remembered. */
  private static final int LONGEST_VALUE = 100;

  private static final Set<TaskState> NOTABLE =
      Set.of(TaskState.FAILED, TaskState.RETRYING, TaskState.REVOKED, TaskState.EXPIRED);

  private final ObservedTasks store;
  private final LongSupplier nanoTime;
  private final int mostSkipped;
  private final TokenBucket room;
  private final AtomicLong dropped = new AtomicLong();

  /** Tasks that are not stored, by id. Guarded by this. */
  private final Map<UUID, ObservedTask> skipped =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, ObservedTask> eldest) {
          boolean isFull = size() > mostSkipped;
          if (isFull && isNamed(eldest.getValue()) && !isMissing(eldest.getValue())) {
            drop(); // later events do not have the name, so they do not count the task again
          }
          return isFull;
        }
      };

  /**
   * @param rate how many tasks per second are stored
   * @param nanoTime a clock that behaves like {@link System#nanoTime}
   */
  Observer(ObservedTasks store, int rate, LongSupplier nanoTime) {
    this(store, rate, nanoTime, MOST_SKIPPED);
  }

  Observer(ObservedTasks store, int rate, LongSupplier nanoTime, int mostSkipped) {
    this.store = store;
    this.nanoTime = nanoTime;
    this.mostSkipped = mostSkipped;
    this.room = new TokenBucket(rate, nanoTime.getAsLong());
  }

  /** Tasks and events that are not stored since the start of this producer. */
  public long dropped() {
    return dropped.get();
  }

  /** Counts an event or a task that is not stored. */
  void drop() {
    dropped.incrementAndGet();
  }

  /**
   * Stores events. Blocks for the database.
   *
   * @throws StoreUnavailableException if the database does not answer: call this again
   */
  synchronized void add(List<ObservedTask> events) {
    List<ObservedTask> unwanted;
    try {
      unwanted = store.add(events, skipped, this::isWanted);
    } catch (StoreUnavailableException e) {
      throw e;
    } catch (RuntimeException e) { // would fail each time
      log.error("Failed to store {} events of tasks; dropping them", events.size(), e);
      dropped.addAndGet(events.size());
      return;
    }
    Set<UUID> stored = events.stream().map(ObservedTask::id).collect(Collectors.toSet());
    for (ObservedTask task : unwanted) {
      stored.remove(task.id());
      ObservedTask before = skipped.put(task.id(), brief(task));
      if (isMissing(task) && (before == null || !isMissing(before))) {
        drop();
      }
    }
    skipped.keySet().removeAll(stored);
  }

  /** Whether no later event can store the task. Its name may still come. */
  private static boolean isMissing(ObservedTask task) {
    return task.step().state().isFinished() && isNamed(task);
  }

  private static boolean isNamed(@Nullable ObservedTask task) {
    return task != null && task.call().task() != null;
  }

  /** The event with the name decides, so that no task is stored with cut arguments only. */
  private boolean isWanted(ObservedTask task) {
    return NOTABLE.contains(task.step().state())
        || isNamed(task)
            && !isNamed(skipped.get(task.id()))
            && room.take(nanoTime.getAsLong()).isZero();
  }

  /** The task with short values: what later events do not repeat. */
  private static ObservedTask brief(ObservedTask task) {
    Call call = task.call();
    Step step = task.step();
    return new ObservedTask(
        task.id(),
        new Call(
            call.task(),
            call.queue(),
            brief(call.args()),
            brief(call.kwargs()),
            call.root(),
            call.parent(),
            call.dueAt(),
            call.messageId()),
        new Step(
            step.state(),
            step.at(),
            step.clock(),
            step.worker(),
            brief(step.result()),
            step.error()),
        task.retries(),
        task.submittedAt(),
        task.startedAt());
  }

  private static @Nullable String brief(@Nullable String value) {
    return value == null ? null : ShortText.of(value, LONGEST_VALUE);
  }
}
