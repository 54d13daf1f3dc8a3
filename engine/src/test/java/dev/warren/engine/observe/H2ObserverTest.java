package dev.warren.engine.observe;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;

class H2ObserverTest extends ObserverContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
