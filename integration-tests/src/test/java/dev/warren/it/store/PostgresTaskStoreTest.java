package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.runtime.TaskStoreContract;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.TaskState;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** The store's contract, with PostgreSQL. */
class PostgresTaskStoreTest extends TaskStoreContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();
  private final DataSource source = database.migrated();

  @Override
  protected DataSource emptyDatabase() {
    return source;
  }

  @Test
  void statisticsGiveTheCountsAboveTheLimit() {
    new JdbcTemplate(source)
        .execute(
"""
insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at, accepted, cancel_requested)
select gen_random_uuid(), 't', 'q', 'FAILED', 0, 1, 0, now(), true, false from generate_series(1, 500);
analyze task
""");

    assertThat(StoreFixture.on(source).counts(10))
        .containsEntry(TaskState.FAILED, 500)
        .containsEntry(TaskState.QUEUED, 0);
  }
}
