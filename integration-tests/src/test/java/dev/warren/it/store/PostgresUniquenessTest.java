package dev.warren.it.store;

import dev.warren.engine.flow.UniquenessContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

class PostgresUniquenessTest extends UniquenessContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
