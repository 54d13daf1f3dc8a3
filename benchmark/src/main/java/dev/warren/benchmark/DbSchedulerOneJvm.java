package dev.warren.benchmark;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * db-scheduler at its fastest: caller and scheduler in one JVM, ascending ids, a table that is
 * vacuumed before each round and analysed under load, and no result.
 */
final class DbSchedulerOneJvm implements StoredLoad.Jobs {
  static final String UNFINISHED = "select 1 from scheduled_tasks order by execution_time";

  private static final int BATCH = 1000;
  private static final long ANALYSE_AFTER_MILLIS = 200;

  /** The table that db-scheduler expects, with the only index that these tasks need. */
  static final String TABLE =
      """
      create table scheduled_tasks (
        task_name text, task_instance text, task_data bytea, execution_time timestamptz,
        picked boolean, picked_by text, last_success timestamptz, last_failure timestamptz,
        consecutive_failures integer, last_heartbeat timestamptz, version bigint, priority smallint,
        primary key (task_name, task_instance)) with (vacuum_truncate = off);
      create index on scheduled_tasks (execution_time)
      """;

  private final OneTimeTask<String> task =
      Tasks.oneTime("ignore", String.class).execute((one, context) -> {});
  private final AtomicLong ids = new AtomicLong(1_000_000_000_000L);
  private final Map<String, CompletableFuture<long[]>> awaited = new ConcurrentHashMap<>();
  private final Arguments arguments;
  private final DataSource database;
  private final JdbcTemplate jdbc;
  private final SchedulerClient client;

  // Both change only between rounds.
  private String tuning;
  private Scheduler scheduler;

  DbSchedulerOneJvm(Arguments arguments, DataSource database) {
    this.arguments = arguments;
    this.database = database;
    jdbc = new JdbcTemplate(database);
    jdbc.execute(TABLE);
    client =
        SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(database), task).build();
    tuning = tuning(Set.of(Way.CALLS));
    scheduler = start();
  }

  /**
   * Returns the settings for a load, or those of {@code --tuning}: the threads, the milliseconds
   * between polls, and the tasks that a poll fetches for each thread.
   */
  private String tuning(Set<Way> way) {
    boolean isDelayed = way.contains(Way.DELAY); // threads wait longer, so it takes more of them
    String best = isDelayed ? "20-10-20" : "8-10-20";
    if (way.contains(Way.BATCH)) {
      best = "32-50-100";
    } else if (Way.waits(way)) {
      best = isDelayed ? "8-10-20" : "4-10-20";
    }
    return arguments.text("tuning", best);
  }

  private Scheduler start() {
    String[] parts = tuning.split("-", 3);
    double fetched = Integer.parseInt(parts[2]);
    Scheduler started =
        Scheduler.create(database, task)
            .threads(Integer.parseInt(parts[0]))
            .pollingInterval(Duration.ofMillis(Long.parseLong(parts[1])))
            .pollUsingLockAndFetch(fetched / 5, fetched)
            .addSchedulerListener(new Ends())
            .build();
    started.start();
    return started;
  }

  /** Is told after the task's row is deleted. */
  private final class Ends extends AbstractSchedulerListener {
    @Override
    public void onExecutionComplete(ExecutionComplete done) {
      CompletableFuture<long[]> end = awaited.remove(done.getExecution().getId());
      if (end != null) {
        long returned = ChronoUnit.NANOS.between(Instant.EPOCH, done.getTimeDone());
        end.complete(new long[] {returned - done.getDuration().toNanos(), returned});
      }
    }
  }

  @Override
  public void beginRound(Set<Way> way) {
    if (!tuning.equals(tuning(way))) {
      scheduler.stop();
      tuning = tuning(way);
      scheduler = start();
    }
    vacuumAndAnalyse();
  }

  /** With the statistics of an empty table, PostgreSQL would scan all dead rows for each task. */
  private void vacuumAndAnalyse() {
    jdbc.execute("vacuum scheduled_tasks");
    CompletableFuture.delayedExecutor(ANALYSE_AFTER_MILLIS, TimeUnit.MILLISECONDS)
        .execute(() -> jdbc.execute("analyze scheduled_tasks"));
  }

  private TaskInstance<String> next(String argument) {
    return task.instance(String.valueOf(ids.incrementAndGet()), argument);
  }

  @Override
  public Callable<long[]> submit(Set<Way> way) {
    return submit(way, WarrenCaller.ARGUMENT);
  }

  @Override
  public Callable<long[]> submit(Set<Way> way, String argument) {
    TaskInstance<String> one = next(argument);
    CompletableFuture<long[]> end = new CompletableFuture<>();
    if (Way.waits(way)) {
      awaited.put(one.getId(), end);
    }
    (way.contains(Way.TRANSACTION) ? client : scheduler).scheduleIfNotExists(one, Instant.now());
    return () -> {
      scheduler
          .triggerCheckForDueExecutions(); // as immediate execution does, but after the caller's
      // commit
      return end.get(1, TimeUnit.MINUTES);
    };
  }

  @Override
  public void submitAll(int tasks) {
    for (int left = tasks; left > 0; left -= BATCH) {
      scheduler.scheduleBatch(
          Stream.<TaskInstance<?>>generate(() -> next(WarrenCaller.ARGUMENT))
              .limit(Math.min(left, BATCH))
              .toList(),
          Instant.now());
    }
  }

  @Override
  public String unfinished() {
    return UNFINISHED;
  }

  @Override
  public void close() {
    scheduler.stop();
  }
}
