package dev.warren.test.rig;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.slot.Batches;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tasks that run now, and how they have come about. Thread-safe. */
final class Runs {
  /** This many tasks in a row, each submitted by the one before at the same time, are a loop. */
  private static final int DEEPEST = 200;

  /** A task on its slot's thread. */
  record Run(String id, String task, Thread thread) {}

  @SuppressWarnings("ThreadLocalUsage") // each probe has its own slots
  private final ThreadLocal<@Nullable Run> ofThisThread = new InheritableThreadLocal<>();

  private final Faults faults;
  private final Deque<Run> running = new ConcurrentLinkedDeque<>();
  private final Map<String, Integer> depths = new ConcurrentHashMap<>();
  private final Set<String> ended = ConcurrentHashMap.newKeySet();
  private final AtomicLong begun = new AtomicLong();
  private final AtomicReference<@Nullable String> mistake = new AtomicReference<>();

  private volatile @Nullable Batches batches; // set once; null without a worker

  Runs(Faults faults) {
    this.faults = faults;
  }

  void attach(Batches ofTheWorker) {
    ofTheWorker.stepByHand();
    batches = ofTheWorker;
  }

  /** As {@link Batches#parkedCalls}. */
  int parkedCalls() {
    return Optional.ofNullable(batches).map(Batches::parkedCalls).orElse(0);
  }

  /** As {@link Batches#gatheringTask}. */
  Optional<String> gatheringTask() {
    return Optional.ofNullable(batches).map(Batches::gatheringTask);
  }

  /** As {@link Batches#step}. A batch is one run, and its calls are none. */
  boolean stepBatches() {
    return batches != null
        && batches.step((first, batch) -> {
          Run run = enter(first);
          try {
            batch.run();
          } finally {
            leave(run);
          }
        });
  }

  private Run enter(TaskMessage task) {
    Run entered = new Run(task.id(), task.task(), Thread.currentThread());
    begun.incrementAndGet();
    running.push(entered);
    ofThisThread.set(entered);
    return entered;
  }

  private void leave(@Nullable Run ending) {
    ofThisThread.remove();
    if (ending != null) {
      running.remove(ending);
    }
  }

  /** Surrounds each run of the worker. */
  Outcome run(TaskMessage task, Supplier<Outcome> code) {
    noteLoop(task);
    Run run = batches != null && batches.gathers(task) ? null : enter(task);
    try {
      Outcome outcome = faults.run(task, code);
      if (!(outcome instanceof Outcome.Lost || outcome instanceof Outcome.UnknownTask)
          && faults.deliversTwice()) {
        ended.add(task.id());
      }
      return outcome;
    } finally {
      leave(run);
    }
  }

  /** The run that this thread belongs to, or was started by; null if there is none. */
  @Nullable Run current() {
    Run run = ofThisThread.get();
    return run != null && running.contains(run) ? run : null;
  }

  /** The latest first. */
  List<Run> all() {
    return List.copyOf(running);
  }

  /** How many runs have begun. */
  long begun() {
    return begun.get();
  }

  /**
   * Whether a task has run to its end since the last such question, while tasks are delivered
   * twice.
   */
  boolean takeEnded(String id) {
    return ended.remove(id);
  }

  /** Notes a task that no bean has. */
  void unknown(TaskMessage task, TaskError why) {
    mistake.set("task %s goes nowhere: %s".formatted(task.task(), why.message()));
  }

  /**
   * @throws AssertionError once for a task that no bean has, or for a loop
   */
  void requireNoMistake() {
    String why = mistake.getAndSet(null);
    if (why != null) {
      throw new AssertionError(why);
    }
  }

  /** Notes a task that this thread has submitted. */
  void submitted(String id) {
    Run parent = current();
    if (parent != null) {
      depths.put(id, depths.getOrDefault(parent.id(), 0) + 1);
    }
  }

  /** Notes if a task is the last of too many that have submitted each other. */
  private void noteLoop(TaskMessage task) {
    String parent = task.canvas().parentId();
    int inherited = parent == null ? 0 : depths.getOrDefault(parent, 0) + 1;
    int depth = depths.merge(task.id(), inherited, Math::max);
    if (depth > DEEPEST) {
      mistake.set(
          "the drain does not end: task %s submits itself, directly or through others, %d times in a row"
              .formatted(task.task(), DEEPEST));
    }
  }

  /** A task that submits itself for a later time is no loop. */
  void timeHasMoved() {
    depths.clear();
  }

  void clear() {
    depths.clear();
    ended.clear();
    mistake.set(null);
  }
}
