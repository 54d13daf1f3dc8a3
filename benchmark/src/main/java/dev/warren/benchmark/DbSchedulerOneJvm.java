package dev.warren.benchmark;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.event.AbstractSchedulerListener;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * db-scheduler at its fastest: caller and scheduler in one JVM, ascending ids, a table that is
 * vacuumed before each round and analysed under load, and no result.
 */
final class DbSchedulerOneJvm implements StoredLoad.Jobs {
  private static final int BATCH = 1000;
  private static final long ANALYSE_AFTER_MILLIS = 200;

  private final OneTimeTask<String> task =
      Tasks.oneTime("ignore", String.class).execute((one, context) -> {});
  private final AtomicLong ids = new AtomicLong(1_000_000_000_000L);
  private final Map<String, CompletableFuture<Boolean>> awaited = new ConcurrentHashMap<>();
  private final String table;
  private final JdbcTemplate jdbc;
  private final Scheduler scheduler;
  private final SchedulerClient inTransaction;

  /**
   * Starts a scheduler on a table of its own.
   *
   * @param tuning as {@code 20-50-20-poll}: the threads, the milliseconds between polls, the tasks
   *     that a poll fetches for each thread, and {@code wake} if each call wakes the scheduler
   */
  DbSchedulerOneJvm(ResultTable tables, String tuning) throws SQLException {
    String[] parts = tuning.split("-", 4);
    double fetched = Integer.parseInt(parts[2]);
    table = "scheduled_" + ProcessHandle.current().pid();
    jdbc = new JdbcTemplate(tables.database());
    tables.create(DbSchedulerJobs.TABLE.replace("scheduled_tasks", table));
    SchedulerBuilder builder =
        Scheduler.create(tables.database(), task)
            .tableName(table)
            .threads(Integer.parseInt(parts[0]))
            .pollingInterval(Duration.ofMillis(Long.parseLong(parts[1])))
            .pollUsingLockAndFetch(fetched / 5, fetched)
            .addSchedulerListener(new Ends());
    scheduler = (parts[3].equals("wake") ? builder.enableImmediateExecution() : builder).build();
    inTransaction =
        SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(tables.database()), task)
            .tableName(table)
            .build();
    scheduler.start();
  }

  /** Is told after the task's row is deleted. */
  private final class Ends extends AbstractSchedulerListener {
    @Override
    public void onExecutionComplete(ExecutionComplete done) {
      CompletableFuture<Boolean> end = awaited.remove(done.getExecution().getId());
      if (end != null) {
        end.complete(true);
      }
    }
  }

  /** With the statistics of an empty table, PostgreSQL would scan all dead rows for each task. */
  @Override
  public void beginRound() {
    jdbc.execute("vacuum " + table);
    CompletableFuture.delayedExecutor(ANALYSE_AFTER_MILLIS, TimeUnit.MILLISECONDS)
        .execute(() -> jdbc.execute("analyze " + table));
  }

  private TaskInstance<String> next() {
    return task.instance(String.valueOf(ids.incrementAndGet()), WarrenCaller.ARGUMENT);
  }

  @Override
  public void submit() {
    scheduler.scheduleIfNotExists(next(), Instant.now());
  }

  @Override
  public void submitAll(int tasks) {
    for (int left = tasks; left > 0; left -= BATCH) {
      scheduler.scheduleBatch(
          Stream.<TaskInstance<?>>generate(this::next).limit(Math.min(left, BATCH)).toList(),
          Instant.now());
    }
  }

  @Override
  public void submitInTransaction() {
    inTransaction.scheduleIfNotExists(next(), Instant.now());
  }

  @Override
  public long call(String way, TransactionTemplate transactions) throws Exception {
    long began = System.nanoTime();
    TaskInstance<String> one = next();
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    awaited.put(one.getId(), end);
    scheduler.scheduleIfNotExists(one, Instant.now());
    end.get(1, TimeUnit.MINUTES);
    return System.nanoTime() - began;
  }

  @Override
  public String unfinished() {
    return "select 1 from %s order by execution_time limit 1".formatted(table);
  }

  @Override
  public void close() {
    scheduler.stop();
  }
}
