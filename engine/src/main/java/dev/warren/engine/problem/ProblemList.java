package dev.warren.engine.problem;

import dev.warren.WarrenException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.Database;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.schedule.ScheduleHealth;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.time.Deadline;
import dev.warren.time.Pace;
import dev.warren.transport.Queues;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one list of what needs an operator. Thread-safe.
 *
 * <ol>
 *   <li>Only its thread reads the database. A request or a scrape gets what that has read.
 *   <li>The stored problems and the census each take about a twentieth of the time at most. In a
 *       large store the list is older instead.
 *   <li>A reading that fails is a problem itself, so an empty list always means that all is well.
 * </ol>
 */
public final class ProblemList implements AutoCloseable {
  static final int MOST_OF_A_CAUSE = 20;

  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int SHARE = 20;
  private static final int PAGE = 5_000;
  private static final Logger log = LoggerFactory.getLogger(ProblemList.class);

  /**
   * The situation with its problems.
   *
   * @param problems the worst first, and up to {@value #MOST_OF_A_CAUSE} of a cause
   */
  public record Report(Situation situation, List<FoundProblem> problems) {}

  /** Tells why the database accepts no writes; null if it does. */
  record WriteCheck(Supplier<@Nullable String> refusal) {}

  private final SituationReader situations;
  private final StoredProblems store;
  private final WorkerDeclarations declarations;
  private final WriteCheck writes;
  private final EngineLease lease;
  private final ProblemMeters meters;
  private final Database database;
  private final Clock clock;
  private final ProblemWatch watch = new ProblemWatch();
  private final SerialScheduler thread = new SerialScheduler("warren-problems");

  // Written under the lock of this.
  private volatile StoredProblems.@Nullable Reading stored;
  private volatile @Nullable Census census;
  private volatile List<FoundProblem> unknownScheduledTasks = List.of();
  private volatile boolean hasFailed;
  private @Nullable CensusWalk walk;
  private Deadline rest = Deadline.in(Duration.ZERO);

  ProblemList(
      SituationReader situations,
      StoredProblems store,
      WorkerDeclarations declarations,
      Optional<WriteCheck> writes,
      EngineLease lease,
      ProblemMeters meters,
      Database database,
      Clock clock) {
    this.situations = situations;
    this.store = store;
    this.declarations = declarations;
    this.writes = writes.orElse(new WriteCheck(() -> null));
    this.lease = lease;
    this.meters = meters;
    this.database = database;
    this.clock = clock;
  }

  @PostConstruct
  void start() {
    thread.now(this::refresh).every(Pace.of(PERIOD), this::turn);
  }

  /** Returns what is known now. Never blocks. */
  public Report report() {
    Situation is = situation();
    Map<Cause, Integer> seen = new EnumMap<>(Cause.class);
    List<FoundProblem> some = new ArrayList<>();
    for (FoundProblem problem : watch.observe(is)) {
      if (seen.merge(problem.cause(), 1, Integer::sum) <= MOST_OF_A_CAUSE) {
        some.add(problem);
      }
    }
    return new Report(is, some);
  }

  private Situation situation() {
    Instant now = clock.instant();
    StoredProblems.Reading reading = stored;
    List<FoundProblem> known = new ArrayList<>(reading == null ? List.of() : reading.problems());
    known.addAll(unknownScheduledTasks);
    if (lease.awaitsOtherRelease()) {
      String detail = "This engine runs no task while those of another release do";
      known.add(new FoundProblem(Cause.UPGRADE_UNFINISHED, null, 1, detail, now));
    }
    if (hasFailed) {
      String detail = "The search for stuck tasks has failed, so this list may lack some";
      known.add(new FoundProblem(Cause.DATABASE_UNREAD, null, 1, detail, now));
    }
    declarations
        .faults()
        .forEach((id, fault) ->
            known.add(
                new FoundProblem(Cause.SCHEDULE_BROKEN, id, 1, fault.detail(), fault.since())));
    Map<String, String> stalled = new HashMap<>(database.jobs().stalled());
    stalled.putAll(situations.broker().problems());
    stalled.forEach((job, why) ->
        known.add(
            new FoundProblem(
                Cause.JOB_STALLED, job, 1, "It does not advance in this engine: " + why, now)));
    return situations.read(
        now,
        new Situation.Store(situations.loads().outbox(), writes.refusal().get(), census, known));
  }

  /** Reads the database now, and updates the meters. Blocks. */
  public synchronized void refresh() {
    rest = Deadline.in(Duration.ZERO);
    turn();
  }

  private synchronized void turn() {
    try {
      if (rest.hasPassed()) {
        long began = System.nanoTime();
        stored = database.idle().cached("problems", () -> store.read(clock.instant()));
        rest = Deadline.inNanos((System.nanoTime() - began) * SHARE);
      }
      count();
      hasFailed = false;
    } catch (RuntimeException e) {
      if (!hasFailed) {
        log.warn("Failed to search the store for stuck tasks ({}); trying again", e.getMessage());
      }
      log.debug("because of", e);
      stored = null;
      rest = Deadline.in(Duration.ZERO);
      hasFailed = true;
    }
    StoredProblems.Reading reading = stored;
    List<StoredSchedule> schedules = reading == null ? List.of() : reading.schedules();
    checkTaskNames(schedules);
    Situation is = situation();
    meters.show(is, watch.observe(is), stored);
    askWorkers(is, !schedules.isEmpty());
  }

  /** Logs each new problem, because a put from Java has no answer that could show it. */
  private void checkTaskNames(List<StoredSchedule> schedules) {
    List<KnownWorker> workers = situations.workers().all();
    Map<String, Set<String>> names = situations.tasks().latest();
    List<FoundProblem> found = new ArrayList<>();
    for (StoredSchedule one : schedules) {
      ScheduleHealth.ofUnknownTask(one, workers, names)
          .map(ScheduleHealth::problem)
          .ifPresent(detail ->
              found.add(
                  new FoundProblem(
                      Cause.SCHEDULE_TASK_UNKNOWN,
                      one.id(),
                      1,
                      detail,
                      one.revision().updatedAt())));
    }
    List<FoundProblem> before = unknownScheduledTasks;
    unknownScheduledTasks = found;
    found.stream()
        .filter(problem -> !before.contains(problem))
        .forEach(
            problem -> log.warn("Schedule {} cannot work. {}", problem.name(), problem.detail()));
  }

  private void count() {
    if (database.idle().isDrained()) {
      census = new Census(clock.instant(), Map.of());
      walk = null;
      return;
    }
    CensusWalk current = walk == null ? new CensusWalk(database, clock.instant(), PAGE) : walk;
    walk = current;
    Deadline enough = Deadline.in(PERIOD.dividedBy(SHARE));
    do {
      Census complete = current.step();
      if (complete != null) {
        census = complete;
        walk = null;
        return;
      }
    } while (!enough.hasPassed());
  }

  /** An empty store needs no names. */
  private void askWorkers(Situation is, boolean hasSchedules) {
    Census counted = is.store().census();
    boolean isNeeded =
        is.broker() == Queues.State.UP
            && (hasSchedules || (counted != null && !counted.counts().isEmpty()));
    try {
      situations.tasks().refresh(isNeeded ? is.workers().all() : List.of());
    } catch (WarrenException e) {
      log.debug("Failed to ask the workers for their tasks; trying again", e);
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
