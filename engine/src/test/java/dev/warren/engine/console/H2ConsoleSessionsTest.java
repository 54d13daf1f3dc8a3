package dev.warren.engine.console;

import dev.warren.engine.schema.StoreFixture;
import javax.sql.DataSource;

class H2ConsoleSessionsTest extends ConsoleSessionsContract {

  @Override
  protected DataSource emptyDatabase() {
    return StoreFixture.migratedMemory();
  }
}
