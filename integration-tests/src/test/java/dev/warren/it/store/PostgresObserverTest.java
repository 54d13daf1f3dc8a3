package dev.warren.it.store;

import dev.warren.engine.observe.ObserverContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** What becomes of the events of tasks, with PostgreSQL. */
class PostgresObserverTest extends ObserverContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
