package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestPgBouncer;
import dev.warren.it.kit.TestPostgres;
import java.sql.DriverManager;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An application's engine on a PostgreSQL whose settings are not the defaults. */
class PostgresRulesTest {
  private static JdbcTemplate jdbc(String url) {
    return new JdbcTemplate(
        new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  }

  /** A standby that is named and missing holds each commit, as one that has failed does. */
  @Test
  void withoutItsStandbyNoWriteSucceedsNoSessionsPileUpAndHealthIsDown() throws Exception {
    try (TestPostgres postgres = TestPostgres.own();
        Instance one = new Instance(postgres.url() + "?socketTimeout=30").start()) {
      JdbcTemplate server = jdbc(postgres.url());
      Database database = one.ofEngine(Database.class);
      StoreHealth health = one.ofEngine(StoreHealth.class);
      one.result(one.tasks().enqueue(Chores.LENGTH.with("before")));

      requireStandby(server, "missing");
      CompletableFuture<?> call =
          CompletableFuture.runAsync(() -> one.tasks().enqueue(Chores.LENGTH.with("during")));
      Runnable write =
          () ->
              database.read(() ->
                  database
                      .sql("update task set queue = queue where finished_at is not null")
                      .update());
      assertThatThrownBy(write::run).isInstanceOf(StoreUnavailableException.class);
      Deadline.await(
          "health is down", Deadline.TASK, () -> health.health().getStatus().equals(Status.DOWN));
      for (int i = 0; i < 20; i++) {
        assertThatThrownBy(write::run).hasMessageContaining("synchronous standby");
      }
      assertThat(
              server.queryForList("select pid from pg_stat_activity where wait_event = 'SyncRep'"))
          .hasSizeBetween(1, 8);
      assertThat(call.isDone() && !call.isCompletedExceptionally()).as("accepted").isFalse();

      requireStandby(server, "");
      Deadline.await(
          "health is up", Deadline.HEALED, () -> health.health().getStatus().equals(Status.UP));
      assertThat(one.result(one.tasks().enqueue(Chores.LENGTH.with("after")))).isEqualTo(5);
    }
  }

  private static void requireStandby(JdbcTemplate server, String name) {
    server.execute("alter system set synchronous_standby_names = '" + name + "'");
    server.execute("select pg_reload_conf()");
    Deadline.await(
        "the server has the setting",
        Deadline.TASK,
        () -> name.equals(server.queryForObject("show synchronous_standby_names", String.class)));
    server.execute("checkpoint"); // its process tells the sessions of the change
  }

  @Test
  void theEngineNeitherInheritsAnIsolationNorSetsTheLoginTimeoutOfTheJvm() {
    String url = TestPostgres.shared().newDatabase();
    jdbc(url)
        .execute(
            "alter database %s set default_transaction_isolation = serializable"
                .formatted(url.substring(url.lastIndexOf('/') + 1)));
    try (Instance one = new Instance(url).start()) {
      Database database = one.ofEngine(Database.class);

      assertThat(
              database.write(
                  () -> database.sql("show transaction_isolation").query(String.class).single()))
          .isEqualTo("read committed");
      assertThat(DriverManager.getLoginTimeout()).as("of the application's pool").isEqualTo(30);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ignore_startup_parameters = search_path"})
  void behindPgBouncerTasksRunAndTheApplicationsTablesStayAsTheyAre(String setting)
      throws Exception {
    String url = TestPostgres.shared().newDatabase();
    jdbc(url).execute("create table task (own int); insert into task values (7)");
    try (TestPgBouncer bouncer = new TestPgBouncer(TestPostgres.shared(), setting);
        Instance one = new Instance(bouncer.to(url) + "?prepareThreshold=0").start()) {
      assertThat(one.result(one.tasks().enqueue(Chores.JOURNEY.with("tag", 1)))).isEqualTo("tag");
    }
    assertThat(jdbc(url).queryForList("select * from task")).containsExactly(Map.of("own", 7));
    assertThat(
            jdbc(url)
                .queryForList(
                    "select tablename from pg_tables where schemaname = 'public'", String.class))
        .containsExactlyInAnyOrder("task", "effect", "warren_outbox", "warren_once");
  }
}
