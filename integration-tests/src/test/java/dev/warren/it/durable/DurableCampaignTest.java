package dev.warren.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StreamEvent;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.TestServer;
import dev.warren.it.kit.Turn;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Durable tasks run while workers, children, the engine, the broker and the database fail. {@code
 * -Dwarren.durable.tasks=2000} asks for the long form, with all faults round after round.
 */
@Tag(Ci.SLOW)
class DurableCampaignTest {
  private static final String QUEUE = "sagas";
  private static final int WANTED = Integer.getInteger("warren.durable.tasks", 0);
  private static final int AT_ONCE = WANTED > 0 ? 100 : 10;

  @AutoClose private final TestPostgres database = TestPostgres.own();
  @AutoClose private final TestBroker broker = TestBroker.own("max_message_size = 524288\n");
  private final String url = database.newDatabase();
  private final JdbcTemplate store =
      new JdbcTemplate(new DriverManagerDataSource(url, TestPostgres.USER, TestPostgres.PASSWORD));
  private final ProducerProcess.Spec engines =
      ProducerProcess.on(broker.uri())
          .queue(QUEUE, 200)
          .database(url, TestPostgres.USER, TestPostgres.PASSWORD);

  @AutoClose private ProducerProcess engine;
  @AutoClose private WorkerProcess threads;
  @AutoClose private WorkerProcess children;
  @AutoClose private Warren warren;
  @TempDir private Path folder;
  private final List<TaskId<String>> ids = new ArrayList<>();

  private WorkerProcess.Spec worker(String isolation, int slots) {
    return WorkerProcess.on(broker.uri())
        .queue(QUEUE, 200)
        .concurrency(slots)
        .set("warren.worker.isolation", isolation)
        .running(DurableWorker.class);
  }

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void noRecordedStepBeginsAgainAllRunsAgreeEachUndoRunsAndNoTaskStaysAsleep() throws Exception {
    engine = engines.start();
    threads = worker("thread", 4).start();
    children = worker("process", 1).start();
    engine.awaitReady();
    threads.awaitReady();
    children.awaitReady();
    warren = Warren.connect(broker.uri());
    Path halts = folder.resolve("halts");
    TaskId<Integer> halting =
        warren
            .stored()
            .enqueue(TaskRef.of(Saga.HALT, Integer.class).with(halts.toString()).onQueue(QUEUE));
    TaskId<Integer> large =
        warren.stored().enqueue(TaskRef.of(Saga.LARGE, Integer.class).with().onQueue(QUEUE));
    TaskId<Object> talking =
        warren.stored().enqueue(TaskRef.of(Saga.TALK, Object.class).with().onQueue(QUEUE));
    warren
        .stored()
        .result(talking)
        .get(Deadline.HEALED); // more losses would end a task without steps
    do {
      faults().forEach(this::underLoad);
    } while (ids.size() < WANTED);

    Deadline.awaitAsserted(
        "all tasks have finished",
        Duration.ofMinutes(10),
        () ->
            assertThat(
                    store.queryForList(
                        "select id, task, state, run_state from task where finished_at is null"))
                .isEmpty());
    assertThat(warren.stored().find(halting).orElseThrow().result()).isGreaterThan(3);
    assertThat(warren.stored().find(large).orElseThrow().result()).isEqualTo(850_000);
    assertThat(
            warren
                .stored()
                .follow(talking, Saga.SAID, 0)
                .map(
                    event ->
                        event.offset()
                            + " "
                            + ((StreamEvent.Chunk<String>) event).value().replace("\"", "")))
        .containsExactlyElementsOf(
            IntStream.range(0, Saga.CHUNKS).mapToObj(i -> (i + 1) + " " + i).toList());
    assertThat(Files.readAllLines(halts)).containsOnly("step-0", "step-1", "step-2");
    check();
  }

  private List<Runnable> faults() {
    Map<String, Runnable> all = new LinkedHashMap<>();
    all.put(
        "worker killed",
        () -> {
          threads.kill9();
          threads = worker("thread", 4).startReady();
        });
    all.put("connections closed", () -> broker.ctl("close_all_connections", "a fault"));
    all.put("children killed", () -> children.signalDescendants("KILL"));
    for (String point : List.of("STEP_COMMITTED", "STEP_BEFORE_COMMIT", "S12_BEFORE_COMMIT")) {
      all.put(point, () -> killEngineAt(point));
    }
    all.put("worker frozen", () -> freeze(threads));
    all.put("engine frozen", () -> freeze(engine));
    all.put("children frozen", this::freezeChildren);
    all.put("broker killed", () -> restart(broker));
    all.put("database killed", () -> restart(database));
    return Turn.faults("warren.durable.faults", List.copyOf(all.keySet()), 3).stream()
        .map(all::get)
        .toList();
  }

  /** Submits tasks, breaks something while they run, and then sends their signals. */
  private void underLoad(Runnable fault) {
    int from = ids.size();
    for (int i = from; i < from + AT_ONCE; i++) {
      TaskCall<String> call =
          Saga.RUN
              .with(journal().toString(), i)
              .onQueue(QUEUE)
              .maxRetries(20)
              .idempotencyKey("saga " + i);
      ids.add(untilAnswered(() -> warren.stored().enqueue(call)));
      if (i % 2 == 0) {
        signal(i);
      }
    }
    int steps = steps();
    Deadline.await("steps are recorded", Deadline.HEALED, () -> steps() > steps);
    fault.run();
    IntStream.range(from, ids.size()).filter(i -> i % 2 != 0).forEach(this::signal);
  }

  private void signal(int number) {
    untilAnswered(
        () -> {
          try {
            warren.stored().signal(ids.get(number), Saga.GO, number);
          } catch (TaskRefusedException e) {
            assertThat(e).hasMessageContaining("has finished"); // by a try whose answer was lost
          }
          return true;
        });
  }

  private static <T> T untilAnswered(Supplier<T> call) {
    return Deadline.awaitValue(
        "an engine answers",
        Deadline.HEALED,
        () -> {
          try {
            return call.get();
          } catch (WarrenException e) {
            return null;
          }
        });
  }

  private void killEngineAt(String point) {
    engine.kill9();
    try (ProducerProcess dying = engines.failAt(point, 1).start()) {
      TaskCall<String> work =
          Saga.RUN.with(journal().toString(), ids.size()).onQueue(QUEUE).maxRetries(20);
      ids.add(warren.stored().enqueue(work)); // so that the engine comes to this point
      assertThat(dying.awaitExit(Deadline.HEALED)).as(point).isEqualTo(137);
    }
    engine = engines.failNowhere().startReady();
    if (ids.size() % 2 != 0) { // the caller signals the others
      signal(ids.size() - 1);
    }
  }

  /** The broker gives the process's messages to others, and the process goes on afterwards. */
  private void freeze(AppProcess process) {
    freeze(process::sigstop, process::sigcont);
  }

  private void freeze(Runnable stop, Runnable resume) {
    stop.run();
    broker.ctl("close_all_connections", "a fault");
    LockSupport.parkNanos(Duration.ofSeconds(6).toNanos());
    resume.run();
  }

  /** The worker goes on, and loses its connection while its child is frozen. */
  private void freezeChildren() {
    freeze(() -> children.signalDescendants("STOP"), () -> children.signalDescendants("CONT"));
  }

  private static void restart(TestServer server) {
    server.kill9();
    server.start();
  }

  private int steps() {
    return store.queryForObject("select count(*) from task_step", Integer.class);
  }

  private Path journal() {
    return folder.resolve("journal");
  }

  private void check() throws IOException {
    SagaJournal journal = new SagaJournal(Files.readAllLines(journal()));
    assertThat(journal.violations()).isEmpty();
    for (int i = 0; i < ids.size(); i++) {
      Map<String, Object> task =
          store.queryForMap(
              "select result, error_message from task where id = ?", ids.get(i).uuid());
      if (Saga.fails(i)) {
        assertThat(task).as("task %d", i).containsEntry("error_message", "as planned");
        assertThat(journal.undone(i)).as("task %d", i).containsExactly("second", "first");
      } else {
        assertThat(task).as("task %d", i).containsEntry("result", '"' + journal.result(i) + '"');
        assertThat(journal.undone(i)).as("task %d", i).isEmpty();
      }
    }
    System.out.printf("[campaign] %d durable tasks, %s%n", ids.size(), journal);
  }
}
