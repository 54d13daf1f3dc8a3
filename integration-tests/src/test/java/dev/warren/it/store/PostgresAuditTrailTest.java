package dev.warren.it.store;

import dev.warren.engine.history.AuditTrailContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** What the audit keeps, with PostgreSQL. */
class PostgresAuditTrailTest extends AuditTrailContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
