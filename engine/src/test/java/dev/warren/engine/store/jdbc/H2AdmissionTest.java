package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2AdmissionTest extends AdmissionContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migrated(StoreFixture.memorySource());
  }
}
