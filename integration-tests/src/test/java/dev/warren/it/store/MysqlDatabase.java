package dev.warren.it.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import java.util.EnumMap;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Stores on MySQL or MariaDB. Tables are slow to create there, so tests take turns on one store.
 */
final class MysqlDatabase {
  private static final Map<TestMysql.Kind, HikariDataSource> SHARED =
      new EnumMap<>(TestMysql.Kind.class);

  private MysqlDatabase() {}

  /** Returns the shared store, without the rows of earlier tests. */
  static synchronized DataSource emptied(TestMysql.Kind kind) {
    DataSource source =
        SHARED.computeIfAbsent(kind, _ -> open(TestMysql.shared(kind).newDatabase(), 0).pool());
    JdbcTemplate jdbc = new JdbcTemplate(source);
    jdbc.queryForList("show tables", String.class).stream()
        .filter(table -> !table.matches("warren_(admission_lock|engine_lease|migration_step)"))
        .forEach(table -> jdbc.update("delete from " + table));
    return source;
  }

  /** Lets the next tests begin with a new store and new connections. */
  static synchronized void closeShared() {
    SHARED.values().forEach(HikariDataSource::close);
    SHARED.clear();
  }

  /** Opens and migrates a store as an embedded engine does. */
  static OwnDatabase open(String url, long maxValueBytes) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setUsername(TestPostgres.USER);
    pool.setPassword(TestPostgres.PASSWORD);
    OwnDatabase database = OwnDatabase.open(pool, "warren", maxValueBytes);
    pool.setConnectionTimeout(Deadline.TASK.toMillis());
    return database;
  }
}
