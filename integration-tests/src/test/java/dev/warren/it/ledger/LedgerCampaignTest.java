package dev.warren.it.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.Warren;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.WorkerProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;

/**
 * Money is conserved under time limits, cancels, a freeze and three releases, one of them broken.
 * {@code -Dwarren.ledger.transfers} sets how many transfers each release begins.
 */
@Tag(Ci.SLOW)
class LedgerCampaignTest {
  private static final int OF_A_RELEASE = Integer.getInteger("warren.ledger.transfers", 12);

  private final String uri = TestBroker.shared().newVirtualHost();
  private final String url = TestPostgres.shared().newDatabase();
  private final JdbcTemplate ledger =
      new JdbcTemplate(new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  private final List<TaskId<String>> ids = new ArrayList<>();
  private final Set<Integer> cancelled = new HashSet<>();

  @AutoClose
  private final EmbeddedProducer engine =
      ProducerProcess.on(uri)
          .database(TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD)
          .startEmbedded();

  @AutoClose private final Warren warren = Warren.connect(uri);
  @AutoClose private WorkerProcess worker;
  private final StoredTasks tasks = warren.stored();

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void moneyIsConservedAndAfterTheLastReleaseNothingIsHeld() throws Exception {
    Ledger.createTables(ledger);
    deploy(1);
    aDebitThatCommitsAfterItsTimeLimitIsUndone();
    aCreditThatCommitsAfterTheCancelIsUndone();
    List<Integer> first = begin();
    worker.sigstop();
    first.stream().filter(number -> number % 4 == 1).forEach(this::cancel);
    first.stream().filter(number -> number % 4 == 2).forEach(this::signal);
    worker.sigcont();

    deploy(Ledger.BROKEN);
    List<Integer> second = begin();
    first.stream().filter(number -> number % 4 == 3 || number % 4 == 0).forEach(this::signal);
    second.forEach(this::signal);
    second.forEach(this::awaitHeld);
    second.forEach(number -> assertThat(entries(number)).containsExactly("debit"));
    second.stream().filter(number -> number % 4 == 1).forEach(this::cancel);

    deploy(Ledger.BROKEN + 1);
    begin().forEach(this::signal);
    Deadline.awaitAsserted(
        "all tasks have finished",
        Duration.ofMinutes(10),
        () -> assertThat(get("?q=state:unfinished").path("tasks")).isEmpty());
    for (int number = 0; number < ids.size(); number++) {
      check(number);
    }
  }

  private void aDebitThatCommitsAfterItsTimeLimitIsUndone() throws SQLException {
    int number = ids.size();
    try (Connection slow = slowCommit(number, -50)) {
      ids.add(tasks.enqueue(Ledger.TRANSFER.with(number).timeLimit(Duration.ofSeconds(3))));
      awaitBlocked(1);
      awaitHeld(number);
      cancel(number);
      awaitBlocked(2); // the undo
      slow.rollback();
    }
    awaitUndone(number, "debit", "reversal");
  }

  private void aCreditThatCommitsAfterTheCancelIsUndone() throws SQLException {
    int number = ids.size();
    try (Connection slow = slowCommit(number, 50)) {
      ids.add(tasks.enqueue(Ledger.TRANSFER.with(number)));
      signal(number);
      awaitBlocked(1);
      cancel(number);
      Deadline.await(
          "the undo waits",
          Deadline.TASK,
          () -> !get("?task=warren.undo&state=SCHEDULED").path("tasks").isEmpty());
      slow.rollback();
    }
    awaitUndone(number, "credit", "debit", "reversal", "reversal");
  }

  /** Until its transaction ends, that entry cannot commit. */
  private Connection slowCommit(int number, int amount) throws SQLException {
    Connection connection =
        DriverManager.getConnection(url, TestPostgres.USER, TestPostgres.PASSWORD);
    connection.setAutoCommit(false);
    try (Statement lock = connection.createStatement()) {
      lock.execute("select pg_advisory_xact_lock(%d, %d)".formatted(number, amount));
    }
    return connection;
  }

  private void awaitBlocked(int sessions) {
    Deadline.await(
        sessions + " sessions wait for a lock",
        Deadline.HEALED,
        () ->
            ledger
                    .queryForList(
                        "select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                    .size()
                >= sessions);
  }

  private void awaitUndone(int number, String... entries) {
    Deadline.awaitAsserted(
        "the undo", Deadline.HEALED, () -> assertThat(entries(number)).containsExactly(entries));
  }

  private void awaitHeld(int number) {
    Deadline.await(
        "transfer " + number + " is held",
        Deadline.HEALED,
        () -> get("/" + ids.get(number)).at("/waitingFor/reason").asString("").equals("repair"));
  }

  private void deploy(int release) {
    if (worker != null) {
      worker.kill9();
    }
    worker =
        WorkerProcess.on(uri)
            .concurrency(4)
            .set("spring.application.version", release)
            .runningOnPostgres(LedgerWorker.class, url)
            .startReady();
  }

  private List<Integer> begin() {
    List<Integer> numbers = IntStream.range(ids.size(), ids.size() + OF_A_RELEASE).boxed().toList();
    numbers.forEach(number -> ids.add(tasks.enqueue(Ledger.TRANSFER.with(number))));
    Deadline.await("the first debit", Deadline.HEALED, () -> !entries(numbers.get(0)).isEmpty());
    return numbers;
  }

  private void signal(int number) {
    tasks.signal(ids.get(number), Ledger.GO, true);
  }

  private void cancel(int number) {
    cancelled.add(number);
    tasks.cancel(ids.get(number));
  }

  private JsonNode get(String path) {
    return engine.rest().get("/api/v1/tasks" + path).json();
  }

  private List<String> entries(int number) {
    return ledger.queryForList(
        "select what from entry where transfer = ? order by what", String.class, number);
  }

  private void check(int number) {
    String state =
        cancelled.contains(number) ? "REVOKED" : Ledger.isRefused(number) ? "FAILED" : "SUCCEEDED";
    assertThat(get("/" + ids.get(number)).path("state").asString())
        .as("transfer %d", number)
        .isEqualTo(state);
    List<String> undone = List.of("credit", "debit", "reversal", "reversal");
    assertThat(entries(number))
        .as("transfer %d", number)
        .isIn(
            switch (state) {
              case "SUCCEEDED" -> List.of(List.of("credit", "debit"));
              case "FAILED" -> List.of(undone);
              default -> List.of(List.of(), List.of("debit", "reversal"), undone);
            });
  }
}
