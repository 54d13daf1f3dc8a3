package dev.warren.engine.claim;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The table of leases. All times are the database's. Thread-safe; blocks. */
final class InstanceRows {

  /**
   * A lease lapses so long after its {@code renewed_at}. An instance with another length shifts its
   * own time by the difference, so instances need not agree on the setting.
   */
  private static final String LAPSES_AFTER = "{seconds 12}";

  private static final String IS_LAPSED = "renewed_at < {now} - " + LAPSES_AFTER;

  /** It is no change of the store, so the store stays idle. */
  private static final String RENEW =
      "update instance_lease {index primary} set renewed_at = %s, changes = :changes, heartbeats = :heartbeats where id = :id";

  private static final String READ =
      "select id, %s as lapsed, changes, serves, heartbeats, %%s as renewed, %%s as idle from instance_lease";

  /**
   * Another instance.
   *
   * @param isLapsed whether it has not renewed its lease in time
   */
  record Peer(long id, boolean isLapsed, long changes, String serves, String heartbeats) {}

  /**
   * What a renewal has found.
   *
   * @param isRenewed false if another instance has ended the lease
   * @param idle the answer for {@link IdleState}
   */
  record Renewal(boolean isRenewed, List<Peer> peers, int idle) {}

  private final Database database;
  private final String renewedAt;
  private final String renew;

  InstanceRows(Database database, Duration lease) {
    this.database = database;
    this.renewedAt = "{now} + {seconds %d} - %s".formatted(lease.toSeconds(), LAPSES_AFTER);
    this.renew = RENEW.formatted(renewedAt);
  }

  void add(long id, String serves) {
    database
        .standalone(
            "insert into instance_lease (id, renewed_at, changes, serves, heartbeats) values (?, %s, 0, ?, '[]')"
                .formatted(renewedAt))
        .params(id, serves)
        .update();
  }

  void setServes(long id, String serves) {
    database
        .standalone("update instance_lease {index primary} set serves = ? where id = ?")
        .params(serves, id)
        .update();
  }

  /**
   * Renews a lease, and reads the others. On PostgreSQL that is one statement, so an instance that
   * freezes holds no lock.
   *
   * @param idle an expression for the answer to {@link IdleState}
   */
  Renewal renew(long id, long changes, String heartbeats, String idle) {
    Map<String, Object> values = Map.of("id", id, "changes", changes, "heartbeats", heartbeats);
    String read = READ.formatted(IS_LAPSED);
    return database.read(() -> {
      String sql =
          database.isPostgres()
              ? "with renewal as (%s returning id) ".formatted(renew)
                  + read.formatted("(select count(*) from renewal)", idle)
              : read.formatted(database.sql(renew).params(values).update(), idle);
      return database.sql(sql).params(values).query((ResultSet rows) -> renewal(id, rows));
    });
  }

  private static Renewal renewal(long id, ResultSet rows) throws SQLException {
    List<Peer> peers = new ArrayList<>();
    boolean isRenewed = false;
    int idle = 0;
    while (rows.next()) {
      isRenewed = rows.getInt("renewed") > 0;
      idle = rows.getInt("idle");
      if (rows.getLong("id") != id) {
        peers.add(
            new Peer(
                rows.getLong("id"),
                rows.getBoolean("lapsed"),
                rows.getLong("changes"),
                TaskRows.text(rows, "serves"),
                TaskRows.text(rows, "heartbeats")));
      }
    }
    return new Renewal(isRenewed, peers, idle);
  }

  /** Ends another's lease, unless it has just been renewed. Returns whether it has. */
  boolean removeLapsed(long id) {
    return database
            .standalone("{deleteFrom instance_lease, primary} where id = ? and " + IS_LAPSED)
            .param(id)
            .update()
        > 0;
  }

  void remove(long id) {
    database.standalone("{deleteFrom instance_lease, primary} where id = ?").param(id).update();
  }
}
