package dev.warren.engine.console;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.TaskRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The producers that use a database. Thread-safe; blocks for a transaction, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public final class ProducerInstances {

  /** How long a producer is listed after its last report. */
  static final Duration KEPT = Duration.ofMinutes(1);

  /** A query, so that it does not count as a change that ends the store's idle state. */
  private static final String RENEW =
      """
      with renewed as (update producer_instance {index primary} set seen_at = :now where id = :id returning id)
      select * from producer_instance where (seen_at >= :before or id = :id)
        and exists (select 1 from renewed) order by started_at, id
      """;

  private final Database database;
  private volatile List<ProducerInstance> latest = List.of(); // written by the reporting thread

  /** Uses a database that has its tables. */
  public ProducerInstances(Database database) {
    this.database = database;
  }

  /** What the last report has returned. Never blocks. */
  public List<ProducerInstance> latest() {
    return latest;
  }

  /** Records that a producer runs, and returns all that do, the oldest first. */
  public List<ProducerInstance> report(ProducerInstance producer, Instant now) {
    List<ProducerInstance> renewed =
        database.isPostgres()
            ? database
                .standalone(RENEW)
                .param("now", SqlValues.time(now))
                .param("id", producer.id())
                .param("before", SqlValues.time(now.minus(KEPT)))
                .query(ProducerInstances::row)
                .list()
            : List.of();
    if (!renewed.isEmpty()) {
      latest = renewed;
      return renewed;
    }
    latest =
        database.write(() -> {
          database
              .sql("{deleteFrom producer_instance, primary} where seen_at < :before")
              .param("before", SqlValues.time(now.minus(KEPT)))
              .update();
          int known =
              database
                  .sql("update producer_instance {index primary} set seen_at = :now where id = :id")
                  .param("now", SqlValues.time(now))
                  .param("id", producer.id())
                  .update();
          if (known == 0) {
            insert(producer, now);
          }
          return database
              .sql("select * from producer_instance order by started_at, id")
              .query(ProducerInstances::row)
              .list();
        });
    return latest;
  }

  private void insert(ProducerInstance producer, Instant now) {
    database
        .sql(
            "insert into producer_instance (id, version, host, started_at, seen_at)"
                + " values (:id, :version, :host, :started, :now)")
        .param("id", producer.id())
        .param("version", producer.version())
        .param("host", producer.host())
        .param("started", SqlValues.time(producer.startedAt()))
        .param("now", SqlValues.time(now))
        .update();
  }

  private static ProducerInstance row(ResultSet row, int index) throws SQLException {
    return new ProducerInstance(
        TaskRows.uuid(row, "id"),
        TaskRows.text(row, "version"),
        TaskRows.text(row, "host"),
        TaskRows.instant(row, "started_at"));
  }
}
