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
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the console, which all producers of the database accept. Thread-safe; blocks for
 * the database, and throws {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public record ConsoleSessions(Database database) implements OldRows {

  /**
   * A browser that has signed in to the console.
   *
   * @param id the SHA-256 of the cookie's value, in hex
   * @param caller the name of the API key, or of the token's subject
   * @param keyHash the SHA-256 of the API key in hex; null if the browser showed a token
   * @param scopes the scopes of the token; empty for an API key, whose scopes are in the settings
   */
  public record Entry(
      String id, String caller, @Nullable String keyHash, List<String> scopes, Instant expiresAt) {}

  public void add(Entry session) {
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

  /** A session, whether or not it has expired. */
  public Optional<Entry> find(String id) {
    return database
        .standalone("select * from console_session where id = :id")
        .param("id", id)
        .query(ConsoleSessions::session)
        .optional();
  }

  public void delete(String id) {
    database
        .standalone("{deleteFrom console_session, primary} where id = :id")
        .param("id", id)
        .update();
  }

  /** Deletes all sessions that have expired. People sign in, so there are few. */
  @Override
  public boolean prune(Instant now) {
    database
        .standalone(
            "{deleteFrom console_session, console_session_expires} where expires_at <= :now")
        .param("now", SqlValues.time(now))
        .update();
    return false;
  }

  private static Entry session(ResultSet row, int index) throws SQLException {
    String scopes = TaskRows.text(row, "scopes");
    return new Entry(
        TaskRows.text(row, "id"),
        TaskRows.text(row, "caller"),
        row.getString("key_hash"),
        scopes.isEmpty() ? List.of() : List.of(scopes.split(",")),
        TaskRows.instant(row, "expires_at"));
  }
}
