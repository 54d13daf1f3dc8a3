package dev.warren.it.store;

import dev.warren.engine.history.SeriesContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** How tasks are counted, with PostgreSQL. */
class PostgresSeriesTest extends SeriesContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
