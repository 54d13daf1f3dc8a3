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
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.core.NestedExceptionUtils;

/** The store of an engine that does not run. A rehearsal reads it as it is, without a migration. */
final class ReadOnlyStore implements RehearsalSource {
  /** The SQL states of a missing table on PostgreSQL, MySQL and H2. */
  private static final Set<String> NO_TABLE = Set.of("42P01", "42S02", "42S04");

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
      return hasTables() ? tasks.page(queues, cursor) : new Unfinished(List.of(), null, List.of());
    } catch (StoreUnavailableException e) {
      throw new EngineUnavailableException(explain(e));
    }
  }

  private boolean hasTables() {
    try {
      database.read(() -> database.exists("select 1 from task where 1 = 0"));
      return true;
    } catch (StoreUnavailableException e) {
      if (NestedExceptionUtils.getMostSpecificCause(e) instanceof SQLException cause
          && NO_TABLE.contains(String.valueOf(cause.getSQLState()))) {
        return false;
      }
      throw e;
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
