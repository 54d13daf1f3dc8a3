package dev.warren.benchmark;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * db-scheduler at its fastest: caller and scheduler in one JVM, woken by each call, and no result.
 */
final class DbSchedulerOneJvm implements StoredLoad.Jobs {

  private static final int BATCH = 1000;

  private final OneTimeTask<String> task =
      Tasks.oneTime("ignore", String.class).execute((one, context) -> {});

  private final Scheduler scheduler;
  private final SchedulerClient inTransaction;

  DbSchedulerOneJvm(ResultTable tables) throws SQLException {
    tables.create(DbSchedulerJobs.TABLE);
    scheduler =
        Scheduler.create(tables.database(), task)
            .threads(DatabaseJobs.THREADS)
            .pollingInterval(Duration.ofMillis(50))
            .pollUsingLockAndFetch(4, 20)
            .enableImmediateExecution()
            .build();
    inTransaction =
        SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(tables.database()), task)
            .build();

    scheduler.start();
  }

  private TaskInstance<String> next() {
    return task.instance(UUID.randomUUID().toString(), WarrenCaller.ARGUMENT);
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
  public String unfinished() {
    return "select 1 from scheduled_tasks limit 1";
  }

  @Override
  public void close() {
    scheduler.stop();
  }
}
