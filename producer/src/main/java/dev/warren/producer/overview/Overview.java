package dev.warren.producer.overview;

import dev.warren.QueueStatus;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.load.RefreshedValue;
import dev.warren.engine.load.Work;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.producer.overview.OverviewView.ProblemView;
import dev.warren.producer.overview.OverviewView.TilesView;
import dev.warren.producer.overview.Situation.QueueSituation;
import dev.warren.rabbit.connection.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sums up what the producer knows of queues and workers. It looks for problems all the time, so
 * that it knows since when they exist. Thread-safe.
 */
final class Overview implements AutoCloseable {

  private static final int PERIOD_SECONDS = 5;
  private static final int REPORT_SECONDS = 10;
  private static final int MOST_SCHEDULES = 20;
  private static final int MOST_KEYS = 20;
  private static final Duration HOUR = Duration.ofHours(1);

  private final SituationReader situations;
  private final Producers producers;
  private final TaskSeries series;
  private final ScheduleStore schedules;
  private final WorkerDeclarations declarations;
  private final FlowReads flow;
  private final Repairs repairs;
  private final boolean isEmbedded;
  private final ProblemWatch problems = new ProblemWatch();
  private final ScheduledExecutorService thread = Threads.scheduler("warren-overview");
  private final RefreshedValue<OverviewView> latest =
      new RefreshedValue<>(
          this::read,
          late -> new StoreUnavailableException("the database did not answer in time", late, true));

  Overview(
      SituationReader situations,
      Producers producers,
      TaskSeries series,
      ScheduleStore schedules,
      WorkerDeclarations declarations,
      FlowReads flow,
      Repairs repairs,
      boolean isEmbedded) {
    this.isEmbedded = isEmbedded;
    this.repairs = repairs;
    this.flow = flow;
    this.situations = situations;
    this.producers = producers;
    this.series = series;
    this.schedules = schedules;
    this.declarations = declarations;
  }

  void start() {
    thread.scheduleWithFixedDelay(producers::report, 0, REPORT_SECONDS, TimeUnit.SECONDS);
    thread.scheduleWithFixedDelay(
        () -> problems.observe(situations.read()),
        PERIOD_SECONDS,
        PERIOD_SECONDS,
        TimeUnit.SECONDS);
  }

  /**
   * The overview, at most 2 s old. Blocks for less than 2 s.
   *
   * @throws StoreUnavailableException if the database does not answer
   */
  OverviewView get() {
    return latest.get();
  }

  @Override
  public void close() {
    thread.shutdown(); // an interrupt in the middle of a write would close H2's file
    latest.close();
  }

  private OverviewView read() {
    Situation situation = situations.read();
    problems.observe(situation);
    Instant hourAgo = situation.now().minus(HOUR);
    List<ProblemView> all = new ArrayList<>(problems.latest());
    declarations
        .faults()
        .forEach(
            (id, fault) ->
                all.add(
                    new ProblemView(
                        "schedule-broken", "schedule", id, fault.detail(), fault.since())));
    schedules
        .missed(hourAgo, MOST_SCHEDULES)
        .forEach(
            (schedule, since) ->
                all.add(
                    new ProblemView(
                        "schedule-missed", "schedule", schedule, "It missed a tick", since)));
    for (FlowReads.KeyBacklog key : flow.longest(null, true, MOST_KEYS)) {
      String detail =
          "It has stopped at a failed task; %d tasks of queue %s wait"
              .formatted(key.waiting(), key.queue());
      all.add(
          new ProblemView(
              "key-stopped", "key", key.key(), detail, Objects.requireNonNull(key.stoppedAt())));
    }
    repairs.needed(situation.now()).stream()
        .limit(MOST_KEYS)
        .map(Overview::problem)
        .forEach(all::add);
    return new OverviewView(tiles(situation, series.failures(hourAgo)), all, isEmbedded);
  }

  private static ProblemView problem(Repairs.Needed needed) {
    if (!needed.isUndo()) {
      return new ProblemView(
          "tasks-held",
          "held",
          needed.task(),
          "%d of its tasks wait for a repair".formatted(needed.count()),
          needed.since());
    }
    return needed.hasFailed()
        ? new ProblemView(
            "undo-failed",
            "undo",
            null,
            "%d undos have failed; run them again".formatted(needed.count()),
            needed.since())
        : new ProblemView(
            "undo-late",
            "undo",
            null,
            "%d undos wait for a child or a transaction that does not end"
                .formatted(needed.count()),
            needed.since());
  }

  private static TilesView tiles(Situation is, long failed) {
    List<KnownWorker> live = is.workers().stream().filter(KnownWorker::isLive).toList();
    int busy = live.stream().mapToInt(one -> one.event().active()).sum();
    int slots =
        live.stream().mapToInt(one -> one.event().slots() == null ? 0 : one.event().slots()).sum();
    Backlog outbox = is.outbox();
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
