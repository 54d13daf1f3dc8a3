package dev.warren.engine.schema;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.db.DatabaseSettings;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.function.SingletonSupplier;

/** Stores in memory, for tests. A JVM migrates one, and copies it for each user. Thread-safe. */
public final class ScratchDatabase {
  /**
   * What describes the store or its workers, and no task. A worker obeys the change of a queue with
   * the highest version, so versions must go on growing when a test's clock returns to the present.
   */
  private static final Set<String> KEPT =
      Set.of(
          "flyway_schema_history",
          "store_identity",
          "admission_lock",
          "engine_lease",
          "queue_pause",
          "task_secret");

  private static final Supplier<List<String>> SCRIPT =
      SingletonSupplier.of(ScratchDatabase::migrated)::obtain;

  private ScratchDatabase() {}

  private static HikariDataSource pool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(
        DatabaseSettings.withNeeded(
            "jdbc:h2:mem:warren-%s;DB_CLOSE_ON_EXIT=FALSE;DB_CLOSE_DELAY=-1;QUERY_CACHE_SIZE=200"
                .formatted(UUID.randomUUID())));
    pool.setPoolName("warren-store");
    pool.setMinimumIdle(1);
    return pool;
  }

  private static List<String> migrated() {
    HikariDataSource pool = pool();
    // On a busy machine, H2 needs longer to load than a pool waits. The migration would then go on
    // in the background.
    new JdbcTemplate(new DriverManagerDataSource(pool.getJdbcUrl())).execute("select 1");
    try (OwnDatabase database = OwnDatabase.open(pool, "", 0)) {
      JdbcTemplate jdbc = new JdbcTemplate(database.pool());
      List<String> script =
          jdbc.query("script nopasswords nosettings", (row, index) -> row.getString(1));
      jdbc.execute("set db_close_delay 0");
      return script;
    }
  }

  /** Returns the pool of a new store without tasks. */
  public static HikariDataSource open() {
    HikariDataSource pool = pool();
    SCRIPT.get().forEach(new JdbcTemplate(pool)::execute);
    return pool;
  }

  /** Deletes all tasks, schedules and limits, and their history. */
  public static void clear(HikariDataSource pool) {
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc
        .queryForList(
            "select table_name from information_schema.tables where table_schema = current_schema",
            String.class)
        .stream()
        .filter(table -> !KEPT.contains(table))
        .forEach(table -> jdbc.update("delete from " + table));
  }

  /** Closes a pool, and frees the memory of its store. */
  public static void drop(HikariDataSource pool) {
    try (pool) {
      new JdbcTemplate(pool).execute("set db_close_delay 0");
    }
  }
}
