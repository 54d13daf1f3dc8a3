package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2UniquenessTest extends UniquenessContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migrated(StoreFixture.memorySource());
  }
}
