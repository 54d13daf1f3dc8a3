package dev.warren.it.store;

import dev.warren.engine.schedule.SchedulesContract;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;

/** What schedules do, with PostgreSQL. */
class PostgresSchedulesTest extends SchedulesContract {

  @AutoClose private final PostgresDatabase database = new PostgresDatabase();

  @Override
  protected DataSource emptyDatabase() {
    return database.migrated();
  }
}
