package dev.warren.engine.api;

import dev.warren.QueueStatus;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.load.RefreshedValue;
import dev.warren.engine.load.Work;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.Census;
import dev.warren.engine.problem.FoundProblem;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.problem.Situation;
import dev.warren.engine.problem.Situation.QueueSituation;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.logging.HostName;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Sums up what the engine knows of queues, workers and problems. Thread-safe. */
public final class OverviewApi implements AutoCloseable {

  private static final Duration REPORTS = Duration.ofSeconds(10);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final double MILLIS = 1_000;

  private static final Comparator<TaskVersionView> ORDER =
      Comparator.comparing(TaskVersionView::task)
          .thenComparing(one -> String.valueOf(one.version()))
          .thenComparing(TaskVersionView::queue);

  private final ProblemList problems;
  private final ProducerInstances instances;
  private final Clock clock;
  private final EngineLease lease;
  private final SerialScheduler thread = new SerialScheduler("warren-overview");
  private final RefreshedValue<Long> failures;

  /**
   * The state of all queues and workers.
   *
   * @param problems those that need an operator, the worst first
   * @param turns the queues in which tasks wait behind a limit or a key
   * @param embedded whether the broker is in this process, where no other worker or client reaches
   *     it
   */
  public record OverviewView(
      TilesView tiles, List<ProblemView> problems, List<TurnsView> turns, boolean embedded) {

    /**
     * Numbers over all queues. Null while the broker or the database does not answer.
     *
     * @param running tasks that run, on Warren's and Celery's workers
     * @param slots the slots of all workers that report
     * @param waiting tasks that could begin now
     * @param oldestSeconds since when the oldest waiting REST task is due; null if none waits
     * @param scheduled REST tasks that are due later
     * @param failedLastHour tasks that have failed for good, also observed ones
     * @param deadLetters messages in all dead-letter queues
     */
    public record TilesView(
        int running,
        Work.Slots slots,
        @Nullable Long waiting,
        @Nullable Double oldestSeconds,
        @Nullable Long scheduled,
        long failedLastHour,
        @Nullable Long deadLetters) {}

    /**
     * The due tasks of a queue that wait in the store behind a limit or a key.
     *
     * @param oldestSeconds since when the oldest of them is due
     */
    public record TurnsView(String queue, long tasks, double oldestSeconds) {}

    /**
     * Something that needs an operator.
     *
     * @param code never changes: callers decide by it
     * @param level {@code fail} if some tasks do not run or succeed, else {@code warn}
     * @param kind what it is about, such as {@code broker}, {@code queue} or {@code task}
     * @param name of that queue, task, limit, key, worker or schedule; else null
     * @param detail one sentence for people
     * @param remedy one sentence for people
     * @param command the arguments of the command line that help; null if none do
     * @param since when it began, as far as this producer knows
     */
    public record ProblemView(
        String code,
        String level,
        String kind,
        @Nullable String name,
        String detail,
        String remedy,
        @Nullable String command,
        Instant since) {

      static ProblemView of(FoundProblem problem) {
        Cause cause = problem.cause();
        return new ProblemView(
            cause.code(),
            cause.level().code(),
            cause.kind(),
            problem.name(),
            problem.detail(),
            cause.remedy(),
            problem.command(),
            problem.since());
      }
    }
  }

  OverviewApi(
      ProblemList problems,
      ProducerInstances instances,
      TaskSeries series,
      EngineLease lease,
      Clock clock) {
    this.problems = problems;
    this.instances = instances;
    this.clock = clock;
    this.lease = lease;
    this.failures = RefreshedValue.ofStore(() -> series.failures(clock.instant().minus(HOUR)));
  }

  /** Reports this producer to the others. */
  @PostConstruct
  void start() {
    // The name of the host may take long, so the thread asks for it.
    SingletonSupplier<ProducerInstance> self = SingletonSupplier.of(this::describe);
    thread.nowAndEvery(REPORTS, () -> instances.report(self.obtain(), clock.instant()));
  }

  private ProducerInstance describe() {
    String version = OverviewApi.class.getPackage().getImplementationVersion();
    return new ProducerInstance(
        UUID.randomUUID(),
        version == null ? "dev" : version,
        HostName.get(),
        DatabaseTime.micros(clock.instant()));
  }

  /**
   * The overview. Blocks for less than 2 s.
   *
   * @throws StoreUnavailableException if the database does not answer
   */
  public OverviewView get() {
    long failed = failures.get();
    ProblemList.Report report = problems.report();
    return new OverviewView(
        tiles(report.situation(), failed),
        report.problems().stream().map(OverviewView.ProblemView::of).toList(),
        turns(report.situation().store().census()),
        lease.terms().isEmbedded);
  }

  @Override
  public void close() {
    thread.close();
    failures.close();
  }

  private List<OverviewView.TurnsView> turns(@Nullable Census census) {
    List<OverviewView.TurnsView> views = new ArrayList<>();
    if (census != null) {
      census
          .turns()
          .forEach((queue, its) -> {
            Instant oldest = Objects.requireNonNull(its.oldest());
            double age = Duration.between(oldest, clock.instant()).toMillis() / MILLIS;
            views.add(new OverviewView.TurnsView(queue, its.tasks(), age));
          });
    }
    return views;
  }

  /** Leaves out silent workers, whose last report is out of date. */
  static Work.Slots slots(Collection<KnownWorker> workers) {
    return Work.Slots.of(workers.stream().filter(KnownWorker::isOnline).toList());
  }

  private static OverviewView.TilesView tiles(Situation is, long failed) {
    Work.Slots slots = slots(is.workers().all());
    Backlog outbox = is.store().outbox();
    Long inQueues = sum(is, status -> status.size() + status.due());
    return new OverviewView.TilesView(
        slots.busy(),
        slots,
        inQueues == null || outbox == null ? null : inQueues + outbox.due(),
        is.queues().stream()
            .flatMap(queue -> Optional.ofNullable(queue.oldestSeconds()).stream())
            .max(Double::compare)
            .orElse(null),
        outbox == null ? null : outbox.later(),
        failed,
        sum(is, QueueStatus::dead));
  }

  /** Over all queues; null if one of them is unknown. */
  private static @Nullable Long sum(Situation is, ToLongFunction<QueueStatus> value) {
    long sum = 0;
    for (QueueSituation queue : is.queues()) {
      QueueStatus status = queue.status();
      if (status == null) {
        return null;
      }
      sum += value.applyAsLong(status);
    }
    return sum;
  }

  /**
   * The unfinished stored tasks.
   *
   * @param countedAt later tasks are not counted
   */
  public record TaskVersionsView(Instant countedAt, List<TaskVersionView> tasks) {}

  /**
   * The unfinished tasks of one name and version.
   *
   * @param application of the code that has run them last; null unless they are durable and have
   *     begun
   * @param version that has recorded their oldest step
   * @param unfinished includes the tasks that have this name as an undo call or a later stage
   * @param planned how many of them only have it so
   * @param oldestAt when the first of them was submitted
   * @param runnableBy the versions of the queue's workers that have this name; {@code unknown} for
   *     a worker without one
   */
  public record TaskVersionView(
      String task,
      String queue,
      @Nullable String application,
      @Nullable String version,
      long unfinished,
      long planned,
      Instant oldestAt,
      List<String> runnableBy) {}

  /** Returns which code the unfinished tasks need, by the last count. Never blocks. */
  public TaskVersionsView taskVersions() {
    Situation is = problems.report().situation();
    Census census = is.store().census();
    if (census == null) {
      throw new StoreUnavailableException(
          "the unfinished tasks are not counted yet; try again in a moment", null, true);
    }
    return new TaskVersionsView(
        census.at(),
        census.counts().entrySet().stream()
            .map(one -> view(one.getKey(), one.getValue(), is.workers()))
            .sorted(ORDER)
            .toList());
  }

  private static TaskVersionView view(
      Census.Kind kind, Census.Count count, Situation.Workers workers) {
    return new TaskVersionView(
        kind.task(),
        kind.queue(),
        kind.application(),
        kind.version(),
        count.tasks(),
        count.planned(),
        count.oldest(),
        workers.of(kind.queue()).stream()
            .filter(one -> workers.tasks().getOrDefault(one.name(), Set.of()).contains(kind.task()))
            .map(one -> one.event().warren("application").path("version").asString("unknown"))
            .distinct()
            .sorted()
            .toList());
  }
}
