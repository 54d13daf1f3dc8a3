package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A change of the tables that takes longer than any other statement may. */
class SlowMigrationTest {

  /** Longer than the timeout of the producer's own statements. */
  private static final int SECONDS = 5;

  private final TestPostgres postgres = TestPostgres.shared();
  private final String url = postgres.newDatabase();

  @Test
  void aSlowMigrationIsWaitedForAndLogged() throws SQLException {
    makeTheFirstTableSlow();

    try (EmbeddedProducer producer =
        ProducerProcess.on(TestBroker.shared().uri())
            .queue(TestBroker.uniqueName("migration"))
            .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
            .startEmbedded()) {
      assertThat(producer.log())
          .contains("Migrated the database's tables in")
          .doesNotContain("Database not available yet");
    }
  }

  @Test
  void aMigrationBehindAnOpenReaderLetsOthersPassAndEndsAfterIt() throws SQLException {
    try (HikariDataSource pool = new HikariDataSource();
        Connection reader =
            DriverManager.getConnection(url, TestPostgres.USER, TestPostgres.PASSWORD)) {
      DataSource source =
          new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD);
      Flyway.configure()
          .dataSource(source)
          .schemas("public")
          .locations("dev/warren/engine/migration", "dev/warren/engine/migration-postgresql")
          .target("21")
          .load()
          .migrate();
      reader.setAutoCommit(false);
      reader.createStatement().execute("select * from task");
      JdbcTemplate other = new JdbcTemplate(source);
      other.setQueryTimeout((int) Deadline.TASK.toSeconds());
      pool.setJdbcUrl(url);
      pool.setUsername(TestPostgres.USER);
      pool.setPassword(TestPostgres.PASSWORD);

      CompletableFuture<Void> migrated =
          CompletableFuture.runAsync(() -> OwnDatabase.open(pool, "public", 0).close());
      Deadline.await(
          "the migration waits",
          Deadline.TASK,
          () ->
              !other
                  .queryForList(
                      "select 1 from pg_locks where relation = 'task'::regclass and not granted")
                  .isEmpty());

      assertThat(other.queryForList("select id from task")).isEmpty();
      reader.rollback();
      assertThat(migrated).succeedsWithin(Deadline.HEALED);
      assertThat(other.queryForList("select life from task")).isEmpty();
    }
  }

  private void makeTheFirstTableSlow() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(url, TestPostgres.USER, TestPostgres.PASSWORD);
        Statement statement = connection.createStatement()) {
      statement.execute("create schema slowness"); // Flyway wants its own one to be empty
      statement.execute("create sequence slowness.tables_begun");
      statement.execute(
          """
          create function slowness.slow_once() returns event_trigger language plpgsql as $$
          begin
            if nextval('slowness.tables_begun') = 1 then
              perform pg_sleep(%d);
            end if;
          end $$
          """
              .formatted(SECONDS));
      statement.execute(
          "create event trigger slow on ddl_command_start when tag in ('CREATE TABLE')"
              + " execute function slowness.slow_once()");
    }
  }
}
