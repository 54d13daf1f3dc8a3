package dev.warren.benchmark;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** db-scheduler, set up for throughput: it locks and fetches many tasks in one statement. */
final class DbSchedulerJobs implements DatabaseJobs {

  /** The table that db-scheduler expects, with the only index that these tasks need. */
  static final String TABLE =
      """
      create table if not exists scheduled_tasks (
        task_name text, task_instance text, task_data bytea, execution_time timestamptz,
        picked boolean, picked_by text, last_success timestamptz, last_failure timestamptz,
        consecutive_failures integer, last_heartbeat timestamptz, version bigint,
        primary key (task_name, task_instance));
      create index if not exists scheduled_tasks_due on scheduled_tasks (execution_time)
      """;

  private final OneTimeTask<String> task;
  private final Scheduler scheduler;

  DbSchedulerJobs(ResultTable results) throws SQLException {
    results.create(TABLE);
    task =
        Tasks.oneTime("ignore", String.class).execute((one, context) -> results.add(one.getId()));
    scheduler =
        Scheduler.create(results.database(), task)
            .threads(THREADS)
            .pollingInterval(Duration.ofMillis(50))
            .pollUsingLockAndFetch(4, 20)
            .build();
  }

  @Override
  public void submit(List<String> ids) {
    scheduler.scheduleBatch(
        ids.stream().<TaskInstance<?>>map(id -> task.instance(id, WarrenCaller.ARGUMENT)).toList(),
        Instant.now());
  }

  @Override
  public void start() {
    scheduler.start();
  }
}
