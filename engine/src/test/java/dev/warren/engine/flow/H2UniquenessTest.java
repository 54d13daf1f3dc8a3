package dev.warren.engine.flow;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;

class H2UniquenessTest extends UniquenessContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
