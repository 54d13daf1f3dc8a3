package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2StepStoreTest extends StepStoreContract {
  private final DataSource source = StoreFixture.migrated(StoreFixture.memorySource());

  @Override
  protected DataSource emptyDatabase() {
    return source;
  }
}
