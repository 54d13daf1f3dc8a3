package dev.warren.it.store;

import dev.warren.engine.flow.AdmissionContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PostgresAdmissionTest extends AdmissionContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }

  @Test
  void anEngineThatFreezesWithTheLockHoldsNoOtherUp() {
    admitsWhileAnotherEngineIsFrozenWithTheLock();
  }
}
