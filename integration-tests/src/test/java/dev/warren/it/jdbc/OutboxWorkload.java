package dev.warren.it.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.campaign.SharedStack;
import dev.warren.it.campaign.Workload;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.function.Executable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Applications commit transactions, and roll back a tenth. Each committed task enqueues a second
 * one, and both have their effect once. No other task has any.
 */
public final class OutboxWorkload implements Workload {
  private static final String QUEUE = "ledger";
  private static final int WANTED = Integer.getInteger("warren.outbox.transactions", 0);

  /** The applications go on until the faults are over; then the test moves the sequence here. */
  private static final long END = 1_000_000_000;

  private final SharedStack stack;
  private final String url;
  private final JdbcTemplate jdbc;
  private WorkerProcess survivor;

  public OutboxWorkload(SharedStack stack) {
    this.stack = stack;
    url = stack.database.newDatabase();
    jdbc = SharedStack.jdbc(url);
  }

  @Override
  public void start() {
    jdbc.execute(LedgerApplication.TABLES);
    survivor = application().startReady();
  }

  @Override
  public void close() {
    if (survivor != null) {
      survivor.close();
    }
  }

  @Override
  public Map<String, Executable> faults() {
    Map<String, Executable> all = new LinkedHashMap<>();
    for (String point : List.of("before-commit", "after-commit", "after-once")) {
      all.put(
          point,
          () -> {
            try (WorkerProcess dying = application().set("ledger.halt", point + ":5").start()) {
              assertThat(dying.awaitExit(Deadline.HEALED)).as(point).isEqualTo(137);
            }
          });
    }
    for (String point : List.of("INTAKE_BEFORE_COMMIT", "INTAKE_COMMITTED", "INTAKE_ANSWERED")) {
      all.put(point, () -> stack.killEngineAt(point, 2, () -> {}));
    }
    return all;
  }

  @Override
  public void beforeFault(String name) {
    awaitEffects();
  }

  @Override
  public boolean wantsMore() {
    return attempts() < WANTED;
  }

  @Override
  public void check() {
    awaitEffects();
    long attempts = attempts();
    jdbc.execute("select setval('attempt', " + END + ")");

    assertThat(survivor.isAlive()).isTrue();
    checkEffects();
    System.out.printf(
        "[campaign] %d transactions, %d committed, %d effects%n",
        attempts, count("purchase"), count("effect"));
  }

  private WorkerProcess.Spec application() {
    return WorkerProcess.on(stack.broker.uri())
        .runningOnPostgres(LedgerApplication.class, url)
        .queue(QUEUE, SharedStack.MAX_LENGTH)
        .set("spring.datasource.hikari.connection-timeout", 2000)
        .set("warren.jdbc.take-over-after", "3s")
        .set("ledger.transactions", END)
        .set("ledger.pause-millis", WANTED > 0 ? 100 : 1500);
  }

  private void awaitEffects() {
    int before = count("effect");
    Deadline.await("tasks run again", Deadline.HEALED, () -> count("effect") > before + 10);
  }

  private void checkEffects() {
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
        stack.store.queryForList(
            "select id::text from task where queue = ? and " + condition, String.class, QUEUE));
  }

  private long attempts() {
    return jdbc.queryForObject("select last_value from attempt", Long.class);
  }

  private int count(String rows) {
    return jdbc.queryForObject("select count(*) from " + rows, Integer.class);
  }
}
