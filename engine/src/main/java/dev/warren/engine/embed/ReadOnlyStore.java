package dev.warren.engine.embed;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.durable.UnfinishedTasks;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.engine.task.AfterCommit;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.Unfinished;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.springframework.core.NestedExceptionUtils;

/** The store of an engine that does not run. A rehearsal reads it as it is, without a migration. */
final class ReadOnlyStore implements RehearsalSource {
  private static final String HAS_TABLES =
      "select count(*) > 0 from information_schema.tables where table_schema = current_schema and table_name = 'task'";

  /** Ahead of the database's clock, so that the first page has the newest tasks. */
  private static final Clock AHEAD = Clock.offset(Clock.systemUTC(), Duration.ofDays(1));

  private final HikariDataSource pool;
  private final Database database;
  private final UnfinishedTasks tasks;

  /** Takes over a pool that has not been used. */
  ReadOnlyStore(HikariDataSource pool, String schema) {
    pool.setJdbcUrl(OwnDatabase.storeUrl(pool.getJdbcUrl(), schema));
    pool.setMinimumIdle(1);
    DatabaseSettings.apply(pool);
    this.pool = pool;
    this.database = new Database(pool);
    this.tasks = new UnfinishedTasks(database, new StepStore(database, new AfterCommit()), AHEAD);
  }

  @Override
  public Unfinished unfinished(List<String> queues, String cursor) {
    try {
      return database.read(() -> database.sql(HAS_TABLES).query(Boolean.class).single())
          ? tasks.page(queues, cursor)
          : new Unfinished(List.of(), null, List.of());
    } catch (StoreUnavailableException e) {
      throw new EngineUnavailableException(explain(e));
    }
  }

  @Override
  public StepAnswer read(RunRequest request) {
    try {
      return tasks.read(request);
    } catch (StoreUnavailableException e) {
      return new Silent(explain(e));
    }
  }

  private static String explain(StoreUnavailableException e) {
    return "the store is unavailable, or needs a migration, which a rehearsal does not run: "
        + NestedExceptionUtils.getMostSpecificCause(e).getMessage();
  }

  @Override
  public void close() {
    pool.close();
  }
}
