package dev.warren.engine.durable;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;

class H2StepStoreTest extends StepStoreContract {
  private final DataSource source = StoreFixture.migratedMemory();

  @Override
  protected DataSource emptyDatabase() {
    return source;
  }
}
