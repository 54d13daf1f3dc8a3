package dev.warren.engine.store.jdbc;

import dev.warren.engine.store.ProducerInstance;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;

/**
 * The producers that use a database. Thread-safe; blocks for a transaction, and throws {@link
 * dev.warren.engine.store.StoreUnavailableException} if that fails.
 */
public final class ProducerInstances {

  /** How long a producer is listed after its last report. */
  static final Duration KEPT = Duration.ofMinutes(1);

  private final Database database;

  /** Uses a database that has its tables. */
  public ProducerInstances(DataSource source) {
    this.database = new Database(source);
  }

  /** Records that a producer runs, and returns all that do, the oldest first. */
  public List<ProducerInstance> report(ProducerInstance producer, Instant now) {
    return database.write(
        () -> {
          database
              .sql("delete from producer_instance where seen_at < :before")
              .param("before", SqlValues.time(now.minus(KEPT)))
              .update();
          int known =
              database
                  .sql("update producer_instance set seen_at = :now where id = :id")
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
        TaskRows.present(TaskRows.timestamp(row, "started_at")));
  }
}
