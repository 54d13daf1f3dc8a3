package dev.warren.it.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPostgres;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A new database of PostgreSQL with the producer's tables, for one test. */
final class PostgresDatabase implements AutoCloseable {

  private static @Nullable String template; // guarded by the class

  private final HikariDataSource source = pool(TestPostgres.shared().copyOf(template()));

  private static synchronized String template() {
    if (template == null) {
      String url = TestPostgres.shared().newDatabase();
      StoreFixture.migrated(pool(url)).close();
      template = url;
    }
    return template;
  }

  /** Each connection is a process of the server, so they are made on demand. */
  private static HikariDataSource pool(String url) {
    HikariDataSource pool = StoreFixture.pool(url, TestPostgres.USER, TestPostgres.PASSWORD);
    pool.setMinimumIdle(0);
    pool.setConnectionTimeout(Deadline.TASK.toMillis());
    return pool;
  }

  DataSource migrated() {
    return source;
  }

  @Override
  public void close() {
    source.close();
  }
}
