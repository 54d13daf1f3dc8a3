package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A PostgreSQL that answers, but cannot keep tasks. */
class UnfitDatabasesTest {

  private final TestPostgres postgres = TestPostgres.shared();
  private final JdbcTemplate admin =
      new JdbcTemplate(
          new DriverManagerDataSource(postgres.url(), TestPostgres.USER, TestPostgres.PASSWORD));
  private final String name = TestBroker.uniqueName("unfit").replace('-', '_');
  private final ProducerProcess.Spec spec =
      ProducerProcess.on(TestBroker.shared().uri())
          .queue(TestBroker.uniqueName("unfit"))
          .database(postgres.url(name), TestPostgres.USER, TestPostgres.PASSWORD);

  @Test
  void readinessOverviewAndLogTellThatTheDatabaseIsReadOnlyUntilItIsNot() {
    admin.execute("create database " + name);
    try (EmbeddedProducer producer = spec.startEmbedded()) {
      admin.execute("alter database " + name + " set default_transaction_read_only = on");
      admin.queryForList(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = ?", name);

      Deadline.awaitAsserted(
          "all tell it",
          Duration.ofSeconds(30),
          () -> {
            assertThat(producer.tasks().post("t").problem()).isEqualTo("db-unavailable");
            assertThat(producer.isReady()).isFalse();
            assertThat(problems(producer)).contains("database-refuses", "read-only");
            assertThat(producer.log()).contains("The database is read-only");
          });

      // As after a failover: only new connections can write.
      admin.execute("alter database " + name + " reset default_transaction_read_only");

      Deadline.awaitAsserted(
          "all is well",
          Deadline.TASK,
          () -> {
            assertThat(producer.tasks().post("t").status()).isEqualTo(202);
            assertThat(producer.isReady()).isTrue();
            assertThat(problems(producer)).doesNotContain("database-refuses");
          });
    }
  }

  private static String problems(EmbeddedProducer producer) {
    return producer.rest().get("/api/v1/overview").json().path("problems").toString();
  }

  @Test
  void anEncodingThatCannotHoldEveryTextStopsTheStart() {
    admin.execute("create database " + name + " template template0 encoding 'LATIN1' locale 'C'");

    assertThatThrownBy(() -> spec.startEmbedded().close())
        .hasStackTraceContaining("LATIN1")
        .hasStackTraceContaining("encoding 'UTF8'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"require", "verify-full", "misspelt"})
  void anSslModeThatTheServerCannotMeetStopsTheStart(String mode) {
    String url = postgres.url() + (postgres.url().contains("?") ? "&" : "?") + "sslmode=" + mode;
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);

    assertThatThrownBy(() -> OwnDatabase.open(pool, "warren", 0).close())
        .hasMessageContaining("sslmode=disable");
  }

  @Test
  void aDatabaseThatDoesNotExistStopsTheStart() {
    assertThatThrownBy(() -> spec.startEmbedded().close())
        .hasStackTraceContaining("The producer creates its tables, but not the database");
  }
}
