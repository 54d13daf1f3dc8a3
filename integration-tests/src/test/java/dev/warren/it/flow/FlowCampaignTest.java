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
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
 * Ordered keys run under a limit on two engines and three workers, while engines and a worker pause
 * and die, and the broker and the database are killed. {@code -Dwarren.crash.rounds=5} repeats the
 * faults.
 */
@Tag(Ci.SLOW)
class FlowCampaignTest {

  private static final int LIMIT = 4;
  private static final int KEYS = 10;
  private static final int BACKLOG = 300;
  private static final int CROWD_KEYS = 30;

  /** Longer than the lease of an engine that publishes. */
  private static final Duration PAUSE = Duration.ofSeconds(6);

  private static final TaskRef<Object> RUN = TaskRef.of("f.journal", Object.class);

  @AutoClose private final TestPostgres database = TestPostgres.own();
  @AutoClose private final TestBroker broker = TestBroker.own();
  private final String url = database.newDatabase();
  private final JdbcTemplate store =
      new JdbcTemplate(new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  private final List<AppProcess> processes = new ArrayList<>();
  private Path journal;
  private int enqueued;

  /** Ordered tasks without a limit, which fill all slots and the queue. */
  private Path crowdJournal;

  private int crowd;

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

  private WorkerProcess.Spec worker() {
    return WorkerProcess.on(broker.uri())
        .queue("tasks", 50)
        .concurrency(3)
        .running(JournalWorker.class);
  }

  /** It always has a free slot, and the broker gives it up soon after it freezes. */
  private WorkerProcess fragileWorker() {
    return kept(
        worker().concurrency(LIMIT + 1).set("spring.rabbitmq.requested-heartbeat", "2s").start());
  }

  private <P extends AppProcess> P kept(P process) {
    processes.add(process);
    return process;
  }

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void theLimitAndTheOrderHoldAndNothingStaysBlocked(@TempDir Path folder) throws Exception {
    journal = Files.createFile(folder.resolve("journal"));
    crowdJournal = Files.createFile(folder.resolve("crowd"));
    ProducerProcess steady = kept(engine().startReady());
    kept(worker().start());
    kept(worker().start());
    WorkerProcess fragile = fragileWorker();
    for (int round = 0; round < Integer.getInteger("warren.crash.rounds", 1); round++) {
      for (String point : List.of("ADMISSION_BEFORE_COMMIT", "ADMISSION_COMMITTED")) {
        write("fault " + point);
        ProducerProcess dying = kept(engine().failAt(point, 3).start());
        Deadline.await(point, Deadline.HEALED, () -> flows() && !dying.isAlive());
      }
      ProducerProcess second = kept(engine().startReady());
      for (ProducerProcess paused : List.of(second, steady)) {
        whileBusy("engine.pause");
        pause(paused);
      }
      whileBusy("engine.kill");
      steady.sigstop();
      Thread.sleep(1000);
      steady.kill9();
      whileBusy("only-engine.kill");
      second.kill9();
      steady = kept(engine().startReady());

      whileBusy("worker.freeze");
      freeze(fragile.awaitReady());
      whileBusy("worker.kill");
      fragile.kill9();
      fragile = fragileWorker();
      whileBusy("broker.kill");
      broker.kill9();
      broker.start();
      whileBusy("database.kill");
      database.kill9();
      database.start();
      awaitProgress();
    }

    Deadline.awaitAsserted(
        "all tasks have succeeded, and no permit or lane is left",
        Duration.ofMinutes(5),
        () -> {
          assertThat(count("task where state = 'SUCCEEDED'")).isEqualTo(enqueued + crowd);
          assertThat(count("turn") + count("lane") + count("turn_request")).isZero();
        });
    System.out.printf(
        "[campaign] %d tasks, %d runs%n",
        enqueued + crowd, lines(journal, "begin") + lines(crowdJournal, "begin"));
    assertThat(FlowJournal.breaches(Files.readAllLines(crowdJournal), CROWD_KEYS, CROWD_KEYS))
        .isEmpty();
    assertThat(lines(crowdJournal, "begin")).as("runs while only engines failed").isEqualTo(crowd);
    assertThat(FlowJournal.breaches(Files.readAllLines(journal), KEYS, LIMIT)).isEmpty();
    assertThat(
            Files.readAllLines(journal).stream()
                .filter(line -> line.startsWith("end"))
                .map(line -> line.split(" ", -1)[2])
                .distinct()
                .count())
        .as("tasks with a whole run")
        .isEqualTo(enqueued);
  }

  /**
   * Pauses an engine while tasks that it has just published wait in the queue. They wait there
   * until its leases have ended, so the other engine publishes them again.
   */
  private void pause(ProducerProcess engine) throws IOException, InterruptedException {
    int before = crowd;
    crowd += 8 * CROWD_KEYS;
    try (Warren warren = Warren.connect(broker.uri())) {
      warren
          .stored()
          .enqueueAll(
              IntStream.range(before, crowd)
                  .mapToObj(
                      i ->
                          RUN.with(crowdJournal.toString(), "c" + i % CROWD_KEYS, i)
                              .key("c" + i % CROWD_KEYS)
                              .inOrder())
                  .toList());
    }
    Deadline.await(
        "the crowd runs", Deadline.HEALED, () -> lines(crowdJournal, "end") > before + CROWD_KEYS);
    Path hold = Files.createFile(journal.resolveSibling("hold"));
    engine.sigstop();
    Thread.sleep(PAUSE.toMillis());
    engine.sigcont();
    Files.delete(hold);
  }

  /**
   * Freezes a worker until others have run its tasks and their successors. All permits are with
   * runs that have begun just then, so none is between its claim and its first line. The worker's
   * free slots then receive tasks, which are stale when it wakes.
   */
  private void freeze(WorkerProcess worker) throws IOException {
    Deadline.await(
        "the crowd has gone", Deadline.HEALED, () -> count("turn where lane_key like 'c%'") == 0);
    long before = lines(journal, "held");
    Path hold = Files.createFile(journal.resolveSibling("hold"));
    Deadline.await(
        "the limit is used up",
        Deadline.HEALED,
        () -> flows() && lines(journal, "held") >= before + LIMIT);
    worker.sigstop();
    write("frozen " + worker.pid());
    Files.delete(hold);
    long ended = lines(journal, "end");
    Deadline.await(
        "others go on", Deadline.HEALED, () -> flows() && lines(journal, "end") > ended + 8 * KEYS);
    worker.sigcont();
  }

  /** Returns while tasks run, and notes the fault that follows. */
  private void whileBusy(String fault) throws IOException {
    awaitProgress();
    write("fault " + fault);
  }

  private void write(String line) throws IOException {
    for (Path file : List.of(journal, crowdJournal)) {
      Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    }
  }

  /** Tops the backlog up, by a new client, so that no fault makes an outcome unknown. */
  private boolean flows() throws IOException {
    if (enqueued - lines(journal, "end") < BACKLOG / 2) {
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

  private static long lines(Path file, String kind) throws IOException {
    return Files.readAllLines(file).stream().filter(line -> line.startsWith(kind)).count();
  }

  private void awaitProgress() throws IOException {
    long before = lines(journal, "end");
    Deadline.await(
        "tasks run", Deadline.HEALED, () -> flows() && lines(journal, "end") > before + 3 * LIMIT);
  }

  private int count(String rows) {
    return store.queryForObject("select count(*) from " + rows, Integer.class);
  }
}
