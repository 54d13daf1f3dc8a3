package dev.warren.worker.slot;

import dev.warren.collection.ConcurrentMultimap;
import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.Life;
import dev.warren.worker.outcome.Outcome;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the revoked tasks and runs all others. Every task but an undo replay runs through this
 * class, so that a revoked task does not begin, or is interrupted. Thread-safe.
 *
 * <ul>
 *   <li>V1: A thread is interrupted only while it runs the very task that is revoked. Both the
 *       interrupt and the end of the run hold the run's lock. A leftover interrupt is cleared after
 *       the end.
 *   <li>V2: A revocation is recorded before the running tasks are searched. A task joins the
 *       running tasks before its revocation is looked up. So no revoked task slips through.
 *   <li>V3: Memory is bounded: the last {@value #MOST} ids are kept.
 * </ul>
 */
public final class Revocations {

  static final int MOST = 1 << 19; // about 12 MB if full

  private static final Logger log = LoggerFactory.getLogger(Revocations.class);

  private final RevokedIds revoked = new RevokedIds(MOST);
  private final RevokedIds revokedLives = new RevokedIds(MOST); // see Life.name
  private final RevokedStamps revokedStamps = new RevokedStamps();
  private volatile Consumer<Collection<String>> listener = ids -> {};

  /** The current runs. After a lost channel the same task may run twice here. */
  private final ConcurrentMultimap<String, Run> running = new ConcurrentMultimap<>();

  /** Sets the listener for revoked ids. It runs after the ids are recorded, and must not block. */
  public void onRevoked(Consumer<Collection<String>> revoked) {
    listener = revoked;
  }

  /**
   * Revokes tasks: from now on they do not begin.
   *
   * @param terminate whether to interrupt those that run
   */
  public void revoke(Collection<String> ids, boolean terminate) {
    revoke(ids, Map.of(), terminate);
  }

  /**
   * As above.
   *
   * @param lives for ids that may come back, the {@link Life#name} of the one task that is meant
   */
  public void revoke(Collection<String> ids, Map<String, String> lives, boolean terminate) {
    List<String> whole = ids.stream().filter(id -> !lives.containsKey(id)).toList();
    whole.forEach(revoked::add);
    lives.values().forEach(revokedLives::add);
    listener.accept(whole);
    if (terminate) {
      ids.stream()
          .flatMap(id -> running.get(id).stream())
          .filter(run -> isRevoked(run.task))
          .forEach(Run::interrupt);
    }
  }

  /**
   * Revokes all tasks with one of these stamps: from now on they do not begin.
   *
   * @param stamps values by the names of headers
   * @param terminate whether to interrupt those that run
   * @return the stamps of the interrupted tasks
   */
  public Map<String, Set<Object>> revokeStamped(
      Map<String, ? extends Collection<?>> stamps, boolean terminate) {
    revokedStamps.add(stamps);
    Map<String, Set<Object>> terminated = new LinkedHashMap<>();
    for (Run run : terminate ? running.values().toList() : List.<Run>of()) {
      Map<String, Set<Object>> common = RevokedStamps.common(run.task, stamps);
      if (!common.isEmpty()) {
        run.interrupt();
        common.forEach((name, values) ->
            terminated.computeIfAbsent(name, key -> new LinkedHashSet<>()).addAll(values));
      }
    }
    return terminated;
  }

  /** Interrupts one run of a task, and lets later ones begin. */
  @SuppressWarnings("ReferenceEquality") // each run has its own object
  public void interrupt(TaskMessage task) {
    running.get(task.id()).stream().filter(run -> run.task == task).forEach(Run::interrupt);
  }

  public boolean isRevoked(String id) {
    return revoked.contains(id);
  }

  public boolean isRevoked(TaskMessage task) {
    Long life = revokedLives.isEmpty() ? null : Life.of(task.headers());
    return revoked.contains(task.id())
        || revokedStamps.match(task)
        || (life != null && revokedLives.contains(Life.name(task.id(), life)));
  }

  /** The ids that were revoked last, up to a number. */
  public List<String> last(int most) {
    return revoked.last(most);
  }

  public boolean isRunning(String id) {
    return !running.get(id).isEmpty();
  }

  /**
   * Runs a task in the calling thread, unless it is revoked. Never throws.
   *
   * @param execution is told whether an interrupt came from a revocation
   */
  Outcome run(TaskMessage task, Function<BooleanSupplier, Outcome> execution) {
    Run run = new Run(task);
    running.add(run.id, run);
    try {
      return isRevoked(task) ? Outcome.revoked() : execution.apply(run::isInterrupted);
    } finally {
      running.remove(run.id, run);
      run.end();
    }
  }

  /** One run of a task in the thread that created this object. */
  private static final class Run {
    private final TaskMessage task;
    private final String id;
    private final Thread thread = Thread.currentThread();
    private boolean ended; // guarded by this
    private volatile boolean interrupted; // written under this lock; read after each item

    Run(TaskMessage task) {
      this.task = task;
      this.id = task.id();
    }

    synchronized void interrupt() {
      if (!ended && !interrupted) {
        log.debug("task {} is interrupted: it was revoked", id);
        interrupted = true;
        DeferredInterrupts.send(thread);
      }
    }

    boolean isInterrupted() {
      return interrupted;
    }

    synchronized void end() {
      ended = true;
      if (interrupted) {
        Thread.interrupted(); // clears an interrupt that came after the task had ended
      }
    }
  }
}
