package dev.warren.engine.schema;

import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a migration's wait for a table short. In PostgreSQL, all later statements on that table
 * wait behind it. The time is just above the second after which an autovacuum gives way.
 */
@NullMarked
final class MigrationLockTimeout extends BaseCallback {
  @Override
  public boolean supports(Event event, Context context) {
    return event == Event.BEFORE_EACH_MIGRATE;
  }

  @Override
  public void handle(Event event, Context context) {
    try (Statement statement = context.getConnection().createStatement()) {
      statement.execute("set local lock_timeout = '1500ms'");
    } catch (SQLException e) {
      throw new FlywayException(e);
    }
  }
}
