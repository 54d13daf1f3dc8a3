package dev.warren.engine.load;

import dev.warren.QueueStatus;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.WaitingRows;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import dev.warren.transport.Queues;
import dev.warren.wire.step.Claimers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The queues of instances that claim their tasks: a stored task is in its queue while its row is
 * due. Adds those to {@link Queues#queueStatus}, which has the direct tasks. Thread-safe; blocks,
 * and throws {@link dev.warren.engine.db.StoreUnavailableException}.
 */
public final class StoredQueues implements StoredBacklog, AutoCloseable {

  private static final String COUNTS =
      """
      select queue, count(case when publish_at <= :now then 1 end) as due,
        count(case when publish_at > :now and publish_at <= :soon then 1 end) as soon,
        count(case when publish_at > :now then 1 end) as later,
        min(case when publish_at <= :now then publish_at end) as oldest
      from %s group by queue
      """
          .formatted(WaitingRows.BY_TIME.rows());

  private static final int MAX_AHEAD = 100_000;

  /** A count of so many rows is used again, for {@link #REST} times as long as it took. */
  private static final int MANY = 10_000;

  private static final int REST = 30;
  private static final Duration MAX_REST = Duration.ofMinutes(1);

  private final Claimers claimers;
  private final Backlogs backlogs;
  private final Database database;
  private final WorkerRegistry workers;
  private final Clock clock;
  private Map<String, Backlog> latest = Map.of(); // guarded by this
  private Deadline stale = Deadline.in(Duration.ZERO); // guarded by this

  public StoredQueues(
      Claimers claimers,
      Backlogs backlogs,
      Database database,
      WorkerRegistry workers,
      Clock clock) {
    this.claimers = claimers;
    this.backlogs = backlogs;
    this.database = database;
    this.workers = workers;
    this.clock = clock;
    claimers.addsToStatus(this::withStored);
  }

  /** Returns the tasks that no instance has claimed, by queue. */
  private Map<String, Backlog> byQueue() {
    return database.idle().cached("stored queues", this::count);
  }

  private synchronized Map<String, Backlog> count() {
    if (stale.hasPassed()) {
      long began = System.nanoTime();
      latest = database.read(() -> read(clock.instant()));
      Backlog all = latest.values().stream().reduce(Backlog.NONE, Backlog::plus);
      if (all.due() + all.later() >= MANY) {
        stale = Deadline.inNanos(Math.min(REST * (System.nanoTime() - began), MAX_REST.toNanos()));
      }
    }
    return latest;
  }

  private Map<String, Backlog> read(Instant now) {
    Map<String, Backlog> all = new HashMap<>();
    WaitingRows.BY_TIME.forEachPage(
        database,
        COUNTS,
        page ->
            Backlogs.addTo(
                all,
                page.param("now", SqlValues.time(now))
                    .param("soon", SqlValues.time(now.plus(Backlogs.SOON)))));
    return all;
  }

  private QueueStatus withStored(QueueStatus direct) {
    String queue = direct.name();
    Set<String> others = claimers.others().answers().keySet();
    int slots =
        workers.online().stream()
            .filter(one -> others.contains(one.name()) && listens(one, queue))
            .mapToInt(one -> Objects.requireNonNullElse(one.event().slots(), 0))
            .sum();
    return new QueueStatus(
        queue,
        direct.size() + byQueue().getOrDefault(queue, Backlog.NONE).due(),
        direct.maxLength(),
        direct.consumers() + slots,
        direct.due(),
        direct.dead());
  }

  private static boolean listens(KnownWorker worker, String queue) {
    return worker.consumes(queue)
        && worker
            .event()
            .warren("paused")
            .valueStream()
            .noneMatch(paused -> paused.asString("").equals(queue));
  }

  /** Due rows are in their queue, and so in its status. */
  @Override
  public Map<String, Backlog> outside(Instant now, BiConsumer<String, Instant> oldest) {
    Map<String, Backlog> outside = new HashMap<>(backlogs.turns(now));
    byQueue()
        .forEach((queue, its) -> {
          outside.merge(queue, new Backlog(0, its.soon(), its.later(), null), Backlog::plus);
          Optional.ofNullable(its.oldest()).ifPresent(since -> oldest.accept(queue, since));
        });
    return outside;
  }

  @Override
  public long inQueue(Backlog outside) {
    return outside.due();
  }

  /** Far back, a task counts as the last. */
  @Override
  public TaskPlace place(StoredTask task, TaskPlace row, QueueStatus queue) {
    long ahead = row.isPublished() ? 0 : ahead(task, row); // published means claimed here
    long behind = ahead == MAX_AHEAD ? 0 : Math.max(0, queue.size() + queue.due() - 1 - ahead);
    return new TaskPlace(true, row.since(), 0, behind);
  }

  private long ahead(StoredTask task, TaskPlace row) {
    int own = Objects.requireNonNullElse(task.options().priority(), 0);
    Instant now = clock.instant();
    Instant earlier = Collections.min(List.of(now, row.since().minusNanos(1000)));
    return new WaitingRows(database)
        .count(task.queue(), other -> other > own ? now : other == own ? earlier : null, MAX_AHEAD);
  }

  @Override
  public void close() {
    claimers.addsToStatus(direct -> direct);
  }
}
