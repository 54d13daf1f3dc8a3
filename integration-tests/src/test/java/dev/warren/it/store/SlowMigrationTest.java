package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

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
