package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.TestServer;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Ordered keys run under a limit on two engines and three workers, while engines, a worker, the
 * broker and the database fail. {@code -Dwarren.crash.rounds=5} repeats the faults.
 */
@Tag(Ci.CAMPAIGN)
class FlowCampaignTest {

  private static final int LIMIT = 4;
  private static final int KEYS = 10;
  private static final int BACKLOG = 300;
  private static final TaskRef<Object> RUN = TaskRef.of("f.journal", Object.class);

  @AutoClose private final TestPostgres database = TestPostgres.own();
  @AutoClose private final TestBroker broker = TestBroker.own();
  private final String url = database.newDatabase();
  private final JdbcTemplate store =
      new JdbcTemplate(new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  private final List<AppProcess> processes = new ArrayList<>();
  private Path journal;
  private int enqueued;

  @AfterEach
  void stopAll() {
    processes.forEach(AppProcess::close);
  }

  private ProducerProcess.Spec engine() {
    return ProducerProcess.on(broker.uri())
        .queue("tasks", 50)
        .database(url, TestPostgres.USER, TestPostgres.PASSWORD)
        .set("warren.limits.crm.concurrent", LIMIT);
  }

  private WorkerProcess worker() {
    return kept(
        WorkerProcess.on(broker.uri())
            .queue("tasks", 50)
            .concurrency(3)
            .running(JournalWorker.class)
            .start());
  }

  private <P extends AppProcess> P kept(P process) {
    processes.add(process);
    return process;
  }

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void theLimitAndTheOrderHoldAndNothingStaysBlocked(@TempDir Path folder) throws Exception {
    journal = Files.createFile(folder.resolve("journal"));
    ProducerProcess steady = kept(engine().startReady());
    Deque<WorkerProcess> workers = new ArrayDeque<>(List.of(worker(), worker(), worker()));
    for (int round = 0; round < Integer.getInteger("warren.crash.rounds", 1); round++) {
      for (String point : List.of("ADMISSION_BEFORE_COMMIT", "ADMISSION_COMMITTED")) {
        ProducerProcess dying = kept(engine().failAt(point, 3).start());
        Deadline.await(point, Deadline.HEALED, () -> flows() && !dying.isAlive());
      }
      ProducerProcess second = kept(engine().startReady());
      awaitProgress();
      steady.sigstop();
      Thread.sleep(1000);
      steady.kill9();
      steady = second;
      awaitProgress();
      workers.remove().kill9();
      workers.add(worker());
      for (TestServer server : List.of(broker, database)) {
        awaitProgress();
        server.kill9();
        server.start();
      }
      awaitProgress();
    }

    Deadline.awaitAsserted(
        "all tasks have succeeded, and no permit or lane is left",
        Duration.ofMinutes(5),
        () -> {
          assertThat(count("task where state = 'SUCCEEDED'")).isEqualTo(enqueued);
          assertThat(count("turn") + count("lane") + count("turn_request")).isZero();
        });
    check(Files.readAllLines(journal));
  }

  /** Tops the backlog up, by a new client, so that no fault makes an outcome unknown. */
  private boolean flows() throws IOException {
    if (enqueued - ended() < BACKLOG / 2) {
      try (Warren warren = Warren.connect(broker.uri())) {
        warren
            .stored()
            .enqueueAll(
                IntStream.range(enqueued, enqueued + BACKLOG)
                    .mapToObj(
                        i ->
                            RUN.with(journal.toString(), "k" + i % KEYS, i)
                                .key("k" + i % KEYS)
                                .strictlyInOrder()
                                .limits("crm"))
                    .toList());
      }
      enqueued += BACKLOG;
    }
    return true;
  }

  private long ended() throws IOException {
    return Files.readAllLines(journal).stream().filter(line -> line.startsWith("end")).count();
  }

  private void awaitProgress() throws IOException {
    long before = ended();
    Deadline.await("tasks run", Deadline.HEALED, () -> flows() && ended() > before + 3 * LIMIT);
  }

  private int count(String rows) {
    return store.queryForObject("select count(*) from " + rows, Integer.class);
  }

  /**
   * Only the run of a task that ends first holds its permit. Others were cut off, or are copies.
   */
  private void check(List<String> lines) {
    Map<String, String> firstRuns = new HashMap<>();
    List<String[]> entries = lines.stream().map(line -> line.split(" ", -1)).toList();
    entries.stream()
        .filter(entry -> entry[0].equals("end"))
        .forEach(entry -> firstRuns.putIfAbsent(entry[2], entry[3]));
    Set<String> running = new HashSet<>();
    Map<String, Integer> latest = new HashMap<>();
    int most = 0;
    for (String[] entry : entries) {
      if (!entry[3].equals(firstRuns.get(entry[2]))) {
        continue;
      }
      if (entry[0].equals("end")) {
        running.remove(entry[1]);
        continue;
      }
      int number = Integer.parseInt(entry[2]);
      assertThat(running.add(entry[1])).as("task %d is the only one of its key", number).isTrue();
      assertThat(latest.getOrDefault(entry[1], number % KEYS - KEYS))
          .as("the task before %d", number)
          .isEqualTo(number - KEYS);
      latest.put(entry[1], number);
      most = Math.max(most, running.size());
    }
    assertThat(most).isEqualTo(LIMIT);
    assertThat(firstRuns).hasSize(enqueued);
    System.out.printf(
        "[campaign] %d tasks, %d runs%n",
        enqueued, entries.stream().filter(entry -> entry[0].equals("begin")).count());
  }
}
