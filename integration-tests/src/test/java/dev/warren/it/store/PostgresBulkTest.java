package dev.warren.it.store;

import dev.warren.engine.bulk.BulkContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** What bulk operations do, with PostgreSQL. */
class PostgresBulkTest extends BulkContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
