package dev.warren.producer.overview;

import dev.warren.QueueStatus;
import dev.warren.engine.db.Periodic;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.load.RefreshedValue;
import dev.warren.engine.load.Work;
import dev.warren.engine.problem.Census;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.problem.Situation;
import dev.warren.engine.problem.Situation.QueueSituation;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.producer.overview.OverviewView.ProblemView;
import dev.warren.producer.overview.OverviewView.TilesView;
import dev.warren.producer.overview.OverviewView.TurnsView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Sums up what the engine knows of queues, workers and problems. Thread-safe. */
final class Overview implements AutoCloseable {

  private static final Duration REPORTS = Duration.ofSeconds(10);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final double MILLIS = 1_000;

  private final ProblemList problems;
  private final Producers producers;
  private final Clock clock;
  private final boolean isEmbedded;
  private final Periodic thread = new Periodic("warren-overview");
  private final RefreshedValue<Long> failures;

  Overview(
      ProblemList problems,
      Producers producers,
      TaskSeries series,
      Clock clock,
      boolean isEmbedded) {
    this.problems = problems;
    this.producers = producers;
    this.clock = clock;
    this.isEmbedded = isEmbedded;
    this.failures =
        new RefreshedValue<>(
            () -> series.failures(clock.instant().minus(HOUR)),
            late ->
                new StoreUnavailableException("the database did not answer in time", late, true));
  }

  void start() {
    thread.now(producers::report).every(REPORTS, producers::report);
  }

  /**
   * The overview. Blocks for less than 2 s.
   *
   * @throws StoreUnavailableException if the database does not answer
   */
  OverviewView get() {
    long failed = failures.get();
    ProblemList.Report report = problems.report();
    return new OverviewView(
        tiles(report.situation(), failed),
        report.problems().stream().map(ProblemView::of).toList(),
        turns(report.situation().store().census()),
        isEmbedded);
  }

  @Override
  public void close() {
    thread.close();
    failures.close();
  }

  private List<TurnsView> turns(@Nullable Census census) {
    List<TurnsView> views = new ArrayList<>();
    if (census != null) {
      census
          .turns()
          .forEach(
              (queue, its) -> {
                Instant oldest = Objects.requireNonNull(its.oldest());
                double age = Duration.between(oldest, clock.instant()).toMillis() / MILLIS;
                views.add(new TurnsView(queue, its.tasks(), age));
              });
    }
    return views;
  }

  private static TilesView tiles(Situation is, long failed) {
    List<KnownWorker> live = is.workers().all().stream().filter(KnownWorker::isLive).toList();
    int busy = live.stream().mapToInt(one -> one.event().active()).sum();
    int slots =
        live.stream().mapToInt(one -> one.event().slots() == null ? 0 : one.event().slots()).sum();
    Backlog outbox = is.store().outbox();
    Long inQueues = sum(is, status -> status.size() + status.due());
    return new TilesView(
        busy,
        new Work.Slots(busy, slots),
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
}
