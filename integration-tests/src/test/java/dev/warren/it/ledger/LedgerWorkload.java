package dev.warren.it.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.it.campaign.SharedStack;
import dev.warren.it.campaign.Workload;
import dev.warren.it.kit.Deadline;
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
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Money is conserved under time limits, cancels, a freeze and three releases, one of them broken.
 * {@code -Dwarren.ledger.transfers} sets how many transfers each release begins.
 */
public final class LedgerWorkload implements Workload {
  private static final int OF_A_RELEASE = Integer.getInteger("warren.ledger.transfers", 12);

  private static final String QUEUE = "bank";

  private final SharedStack stack;
  private final String url;
  private final JdbcTemplate ledger;
  private final List<TaskId<String>> ids = new ArrayList<>();
  private final Set<Integer> cancelled = new HashSet<>();

  private WorkerProcess worker;
  private List<Integer> waiting = List.of();

  public LedgerWorkload(SharedStack stack) {
    this.stack = stack;
    url = stack.database.newDatabase();
    ledger = SharedStack.jdbc(url);
  }

  @Override
  public void close() {
    if (worker != null) {
      worker.close();
    }
  }

  @Override
  public void start() throws SQLException {
    Ledger.createTables(ledger);
    deploy(1);
    aDebitThatCommitsAfterItsTimeLimitIsUndone();
    aCreditThatCommitsAfterTheCancelIsUndone();
  }

  /** Its own faults come with the releases, which {@link #check} deploys. */
  @Override
  public Map<String, Executable> faults() {
    return Map.of();
  }

  @Override
  public void beforeFault(String name) {
    waiting = begin(3);
  }

  @Override
  public void afterFault() {
    waiting.forEach(this::signal);
  }

  @Override
  public void check() {
    List<Integer> first = begin(OF_A_RELEASE);
    worker.sigstop();
    first.stream().filter(number -> number % 4 == 1).forEach(this::cancel);
    first.stream().filter(number -> number % 4 == 2).forEach(this::signal);
    worker.sigcont();

    deploy(Ledger.BROKEN);
    List<Integer> second = begin(OF_A_RELEASE);
    first.stream().filter(number -> number % 4 == 3 || number % 4 == 0).forEach(this::signal);
    second.forEach(this::signal);
    second.forEach(this::awaitHeld);
    second.forEach(number -> assertThat(entries(number)).containsExactly("debit"));
    second.stream().filter(number -> number % 4 == 1).forEach(this::cancel);

    deploy(Ledger.BROKEN + 1);
    begin(OF_A_RELEASE).forEach(this::signal);
    stack.awaitFinished(QUEUE);
    for (int number = 0; number < ids.size(); number++) {
      checkTransfer(number);
    }
  }

  private void aDebitThatCommitsAfterItsTimeLimitIsUndone() throws SQLException {
    int number = ids.size();
    try (Connection slow = slowCommit(number, -50)) {
      ids.add(
          stack.enqueue(
              Ledger.TRANSFER.with(number).onQueue(QUEUE).timeLimit(Duration.ofSeconds(3))));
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
      ids.add(stack.enqueue(Ledger.TRANSFER.with(number).onQueue(QUEUE)));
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
        WorkerProcess.on(stack.broker.uri())
            .queue(QUEUE, SharedStack.MAX_LENGTH)
            .concurrency(4)
            .set("spring.application.version", release)
            .runningOnPostgres(LedgerWorker.class, url)
            .startReady();
  }

  private List<Integer> begin(int count) {
    List<Integer> numbers = IntStream.range(ids.size(), ids.size() + count).boxed().toList();
    numbers.forEach(number -> ids.add(stack.enqueue(Ledger.TRANSFER.with(number).onQueue(QUEUE))));
    Deadline.await("the first debit", Deadline.HEALED, () -> !entries(numbers.get(0)).isEmpty());
    return numbers;
  }

  private void signal(int number) {
    stack.signal(ids.get(number), Ledger.GO, true);
  }

  private void cancel(int number) {
    cancelled.add(number);
    stack.tasks().cancel(ids.get(number));
  }

  private JsonNode get(String path) {
    return stack.engine().rest().get("/api/v1/tasks" + path).json();
  }

  private List<String> entries(int number) {
    return ledger.queryForList(
        "select what from entry where transfer = ? order by what", String.class, number);
  }

  private void checkTransfer(int number) {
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
