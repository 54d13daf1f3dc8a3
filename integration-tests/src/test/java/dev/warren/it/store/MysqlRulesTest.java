package dev.warren.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.queue.QueueNames;
import dev.warren.engine.schema.OwnDatabase;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What MySQL and MariaDB do differently by default. Their time zone here is +09:30. */
@ParameterizedClass
@MethodSource("dev.warren.it.kit.TestMysql$Kind#ofThisTurn")
class MysqlRulesTest {
  private final TestMysql server;
  private final DataSource source;
  private final Database database;
  private final QueueNames queues;

  MysqlRulesTest(TestMysql.Kind kind) {
    server = TestMysql.shared(kind);
    source = MysqlDatabase.emptied(kind);
    database = new Database(source);
    queues = new QueueNames(database);
  }

  @Test
  void theTablesHaveAllColumnsOfTheSharedMigrations() {
    DataSource h2 = StoreFixture.memorySource();
    StoreFixture.upgrade(h2);
    String columns = "select concat(%s, '.', column_name) from information_schema.columns where ";

    assertThat(
            new JdbcTemplate(source)
                .queryForList(
                    columns.formatted("substr(table_name, 8)") + "table_schema = database()",
                    String.class))
        .containsAll(
            new JdbcTemplate(h2)
                .queryForList(
                    columns.formatted("table_name")
                        + "table_schema = 'public' and table_name not like 'flyway%'",
                    String.class));
  }

  @Test
  void namesCompareExactly() {
    List<String> names = List.of("a", "A", "á", "a ", "🐇", "🐈", "'\\?");

    queues.heard(names, Instant.now());

    assertThat(queues.all()).containsExactlyInAnyOrderElementsOf(names);
    for (String name : names) {
      assertThat(
              database
                  .sql("select name from known_queue where name {in :names}")
                  .param("names", SqlValues.texts(List.of(name)))
                  .query(String.class)
                  .list())
          .containsExactly(name);
    }
  }

  @Test
  void timesDependOnNoZone() {
    Instant far = Instant.parse("+10000-03-28T02:30:00.000001Z");
    queues.heard(List.of("q"), far);

    assertThat(time("select heard_at from known_queue")).isEqualTo(far);
    assertThat(Duration.between(time("select {now}"), Instant.now()).toHours()).isZero();
  }

  private Instant time(String query) {
    return database.sql(query).query(OffsetDateTime.class).single().toInstant();
  }

  @Test
  void aDeadlockRepeatsTheWholeTransaction() {
    queues.heard(List.of("a", "b"), Instant.now());
    CompletableFuture<Boolean> hasA = new CompletableFuture<>();
    CompletableFuture<Boolean> hasB = new CompletableFuture<>();
    AtomicInteger tries = new AtomicInteger();

    CompletableFuture<Void> other =
        CompletableFuture.runAsync(() ->
            database.write(() -> {
              tries.incrementAndGet();
              lock("a");
              hasA.complete(true);
              hasB.join();
              lock("b");
            }));
    database.write(() -> {
      tries.incrementAndGet();
      lock("b");
      hasB.complete(true);
      hasA.join();
      lock("a");
    });

    assertThat(other).succeedsWithin(Deadline.TASK);
    assertThat(tries).hasValue(3);
  }

  private void lock(String queue) {
    database.standalone("update known_queue set heard_at = 0 where name = ?").param(queue).update();
  }

  @Test
  void aTransactionThatStandsStillLosesItsLocksAndItsChanges() {
    queues.heard(List.of("a"), Instant.now());
    String free = "select 1 from known_queue where heard_at > 0 for update skip locked";
    Runnable frozen =
        () -> {
          lock("a");
          Deadline.await(
              "another engine gets the row",
              Deadline.TASK,
              () -> CompletableFuture.supplyAsync(() -> database.exists(free)).join());
        };

    assertThatThrownBy(() -> database.write(frozen)).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void aMigrationSparesTheApplicationsTablesAndGoesOnWhereItWasCutOff() {
    String url = server.newDatabase();
    JdbcTemplate own =
        new JdbcTemplate(
            new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
    own.execute("create table task (own int)");
    own.execute("create table warren_task_group (own int)");
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> MysqlDatabase.open(url, 0))
          .hasStackTraceContaining("warren.engine.schema");
    }
    own.execute("drop table warren_task_group");
    own.execute("update warren_migration_step set is_done = false where name = '49/3'");

    try (OwnDatabase store = MysqlDatabase.open(url, 0)) {
      assertThat(StoreFixture.on(store.pool()).countUnfinished()).isZero();
    }
    assertThat(own.queryForList("select holder from warren_engine_lease")).hasSize(1);
    assertThat(own.queryForList("select own from task")).isEmpty();
  }

  @Test
  void aServerThatWouldRefuseLargeValuesStopsTheStart() {
    assertThatThrownBy(() -> MysqlDatabase.open(server.newDatabase(), 64 << 20))
        .hasStackTraceContaining("max_allowed_packet");
  }
}
