package dev.warren.engine.store.jdbc;

import javax.sql.DataSource;

class H2AuditTrailTest extends AuditTrailContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migrated(StoreFixture.memorySource());
  }
}
