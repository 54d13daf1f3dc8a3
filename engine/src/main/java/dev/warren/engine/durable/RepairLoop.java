package dev.warren.engine.durable;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.worker.WorkerRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumes a held task once a worker could run it whose build has not held it yet, or the build that
 * has failed its child is replaced; unless it needs a choice. One thread in each engine; it resumes
 * at most {@value #MOST} tasks a second, so that a deployment causes no rush.
 */
public final class RepairLoop implements AutoCloseable {
  private static final int MOST = 100;
  private static final int MOST_READ = 2000;
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** A transaction that holds a task has committed after this time. */
  private static final Duration COMMITTED = Duration.ofSeconds(15);

  private static final UUID FIRST = new UUID(0, 0);
  private static final Logger log = LoggerFactory.getLogger(RepairLoop.class);

  private final Repairs repairs;
  private final WorkerRegistry workers;
  private final Clock clock;
  private final SerialScheduler thread = new SerialScheduler("warren-repairs");

  // Guarded by this. No task before this place waits for one of these builds.
  private Set<WorkerBuild> seen = Set.of();
  private Instant since = Instant.EPOCH;
  private UUID after = FIRST;

  public RepairLoop(Repairs repairs, WorkerRegistry workers, Clock clock) {
    this.repairs = repairs;
    this.workers = workers;
    this.clock = clock;
  }

  public void start() {
    thread.every(PERIOD, this::look);
  }

  /** Resumes the next tasks. Blocks for the database. */
  public synchronized void look() {
    Set<WorkerBuild> able = WorkerBuild.online(workers);
    if (!seen.equals(able)) {
      since = Instant.EPOCH;
      after = FIRST;
    }
    seen = able;
    if (able.isEmpty()) {
      return;
    }
    Instant now = clock.instant();
    Predicate<StoredTask> mayGoOn =
        task ->
            task.undecided() == null
                && (WorkerBuild.mayRepair(able, task, repairs::restartsChild)
                    || !replacedUnder(task, able).isEmpty());
    List<Repairs.HeldTask> held = repairs.heldAfter(since, after, MOST_READ);
    List<Repairs.HeldTask> chosen =
        held.stream().filter(one -> mayGoOn.test(one.task())).limit(MOST).toList();
    if (!chosen.isEmpty()) {
      int resumed =
          repairs.resumeIf(
              chosen.stream().map(one -> one.task().id()).toList(),
              mayGoOn,
              task -> replacedUnder(task, able),
              now);
      log.info("Resumed {} held tasks, because a worker has another build", resumed);
    }
    Repairs.HeldTask last =
        chosen.size() == MOST
            ? chosen.get(MOST - 1)
            : held.size() == MOST_READ ? held.get(MOST_READ - 1) : null;
    boolean isSettled = last != null && last.since().isBefore(now.minus(COMMITTED));
    since = last != null && isSettled ? last.since() : now.minus(COMMITTED);
    after = last != null && isSettled ? last.task().id() : FIRST;
  }

  /**
   * Returns an entry of {@code heldBy} for each replaced build that has failed a child of a task.
   * Each counts once, because the task may be held again before it starts that child.
   */
  private List<String> replacedUnder(StoredTask task, Set<WorkerBuild> online) {
    return WorkerBuild.replaced(online, repairs.restartedChildren(task)).stream()
        .map(build -> "child on " + build)
        .filter(entry -> !task.steps().durable().heldBy().contains(entry))
        .toList();
  }

  @Override
  public void close() {
    thread.close();
  }
}
