package dev.warren.engine.console;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.OldRows;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The table of the console's sessions.
 *
 * <p>Uses a database that has its tables.
 */
public record ConsoleSessions(Database database) implements SessionStore, OldRows {

  @Override
  public void add(SessionStore.Entry session) {
    database
        .standalone(
            "insert into console_session (id, caller, key_hash, scopes, expires_at)"
                + " values (:id, :caller, :keyHash, :scopes, :expiresAt)")
        .param("id", session.id())
        .param("caller", session.caller())
        .param("keyHash", session.keyHash())
        .param("scopes", String.join(",", session.scopes()))
        .param("expiresAt", SqlValues.time(session.expiresAt()))
        .update();
  }

  @Override
  public Optional<SessionStore.Entry> find(String id) {
    return database
        .standalone("select * from console_session where id = :id")
        .param("id", id)
        .query(ConsoleSessions::session)
        .optional();
  }

  @Override
  public void delete(String id) {
    database.standalone("delete from console_session where id = :id").param("id", id).update();
  }

  /** Deletes all sessions that have expired. People sign in, so there are few. */
  @Override
  public boolean prune(Instant now) {
    database
        .standalone("delete from console_session where expires_at <= :now")
        .param("now", SqlValues.time(now))
        .update();
    return false;
  }

  private static SessionStore.Entry session(ResultSet row, int index) throws SQLException {
    String scopes = TaskRows.text(row, "scopes");
    return new SessionStore.Entry(
        TaskRows.text(row, "id"),
        TaskRows.text(row, "caller"),
        row.getString("key_hash"),
        scopes.isEmpty() ? List.of() : List.of(scopes.split(",")),
        TaskRows.instant(row, "expires_at"));
  }
}
