package dev.warren.it.store;

import dev.warren.engine.durable.StepStoreContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** The rules of durable tasks, with PostgreSQL. */
class PostgresStepStoreTest extends StepStoreContract {
  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
