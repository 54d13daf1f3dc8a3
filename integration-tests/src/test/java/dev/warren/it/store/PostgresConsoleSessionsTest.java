package dev.warren.it.store;

import dev.warren.engine.console.ConsoleSessionsContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** The sessions of the console, with PostgreSQL. */
class PostgresConsoleSessionsTest extends ConsoleSessionsContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
