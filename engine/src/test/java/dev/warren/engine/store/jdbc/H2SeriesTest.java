package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2SeriesTest extends SeriesContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migrated(StoreFixture.memorySource());
  }
}
