package dev.warren.engine.history;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;

class H2AuditTrailTest extends AuditTrailContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
