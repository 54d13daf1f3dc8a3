package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2ConsoleSessionsTest extends ConsoleSessionsContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migrated(StoreFixture.memorySource());
  }
}
