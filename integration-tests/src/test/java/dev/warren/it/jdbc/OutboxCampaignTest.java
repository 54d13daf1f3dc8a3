package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.TestServer;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Two applications commit transactions, and roll back a tenth, while they, the engine, the broker
 * and the database fail. Each committed task enqueues a second one, and both have {@code once}.
 * {@code -Dwarren.outbox.transactions=20000} asks for the long form, with all faults round after
 * round.
 */
@Tag(Ci.SLOW)
class OutboxCampaignTest {
  private static final String QUEUE = "ledger";
  private static final int WANTED = Integer.getInteger("warren.outbox.transactions", 0);

  /** The applications go on until the faults are over; then the test moves the sequence here. */
  private static final long END = 1_000_000_000;

  @AutoClose private final TestPostgres database = TestPostgres.own();
  @AutoClose private final TestBroker broker = TestBroker.own();
  private final String url = database.newDatabase();
  private final JdbcTemplate jdbc =
      new JdbcTemplate(new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  private final String storeUrl = database.newDatabase();
  private final JdbcTemplate store =
      new JdbcTemplate(
          new DriverManagerDataSource(storeUrl, TestPostgres.USER, TestPostgres.PASSWORD));
  private final ProducerProcess.Spec engines =
      ProducerProcess.on(broker.uri())
          .queue(QUEUE, 50)
          .database(storeUrl, TestPostgres.USER, TestPostgres.PASSWORD);
  @AutoClose private ProducerProcess engine;
  @AutoClose private WorkerProcess survivor;

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void eachCommittedTaskHasItsEffectOnceAndNoOtherHasAny() throws Exception {
    jdbc.execute(LedgerApplication.TABLES);
    engine = engines.startReady();
    survivor = application().startReady();

    int rounds = 0;
    do {
      for (String point : List.of("before-commit", "after-commit", "after-once")) {
        try (WorkerProcess dying = application().set("ledger.halt", point + ":5").start()) {
          assertThat(dying.awaitExit(Deadline.HEALED)).as(point).isEqualTo(137);
        }
      }
      killEngineAtItsIntake();
      takeAway(broker);
      takeAway(database);
      rounds++;
    } while (attempts() < WANTED);
    long attempts = attempts();
    jdbc.execute("select setval('attempt', " + END + ")");

    assertThat(survivor.isAlive()).isTrue();
    check();
    System.out.printf(
        "[campaign] %d rounds, %d transactions, %d committed, %d effects%n",
        rounds, attempts, count("purchase"), count("effect"));
  }

  private WorkerProcess.Spec application() {
    return WorkerProcess.on(broker.uri())
        .runningOnPostgres(LedgerApplication.class, url)
        .queue(QUEUE, 50)
        .set("spring.datasource.hikari.connection-timeout", 2000)
        .set("warren.jdbc.take-over-after", "3s")
        .set("ledger.transactions", END)
        .set("ledger.pause-millis", WANTED > 0 ? 100 : 400);
  }

  private void killEngineAtItsIntake() {
    engine.kill9();
    for (String point : List.of("INTAKE_BEFORE_COMMIT", "INTAKE_COMMITTED", "INTAKE_ANSWERED")) {
      try (ProducerProcess dying = engines.failAt(point, 2).start()) {
        assertThat(dying.awaitExit(Deadline.HEALED)).as(point).isEqualTo(137);
      }
    }
    engine = engines.failNowhere().startReady();
  }

  private void takeAway(TestServer server) {
    server.kill9();
    server.start();
    int before = count("effect");
    Deadline.await("tasks run again", Deadline.HEALED, () -> count("effect") > before + 10);
  }

  private void check() {
    Deadline.awaitAsserted(
        "the outbox is empty, and all tasks have succeeded",
        Duration.ofMinutes(10),
        () -> {
          assertThat(count("warren_outbox")).isZero();
          assertThat(stored("state <> 'SUCCEEDED'")).isEmpty();
          assertThat(stored("task = 'ledger.transfer'"))
              .isEqualTo(Set.copyOf(jdbc.queryForList("select task from purchase", String.class)));
          assertThat(stored("task = 'ledger.book'")).hasSize(count("purchase"));
        });
    assertThat(count("purchase")).isPositive();
    assertThat(count("purchase where entry % 10 = 0")).isZero();
    assertThat(jdbc.queryForList("select entry from effect order by 1", Long.class))
        .isEqualTo(
            jdbc.queryForList(
                "select entry from purchase union all select -entry from purchase order by 1",
                Long.class));
  }

  private Set<String> stored(String condition) {
    return Set.copyOf(
        store.queryForList("select id::text from task where " + condition, String.class));
  }

  private long attempts() {
    return jdbc.queryForObject("select last_value from attempt", Long.class);
  }

  private int count(String rows) {
    return jdbc.queryForObject("select count(*) from " + rows, Integer.class);
  }
}
