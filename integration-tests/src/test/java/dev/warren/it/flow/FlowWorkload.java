package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.campaign.SharedStack;
import dev.warren.it.campaign.Workload;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** Ordered keys under a limit: both hold, and nothing stays blocked. */
public final class FlowWorkload implements Workload {

  private static final int LIMIT = SharedStack.LIMIT;
  private static final int KEYS = 10;
  private static final int BACKLOG = 300;
  private static final int CROWD_KEYS = 30;

  /** Longer than the lease of an engine that publishes. */
  private static final Duration PAUSE = Duration.ofSeconds(6);

  private static final TaskRef<Object> RUN = TaskRef.of("f.journal", Object.class);

  /**
   * Its connections stay open: a run that has lost its connection may overlap with the next one.
   */
  private static final String USER = "flow";

  private final SharedStack stack;
  private final List<AppProcess> processes = new ArrayList<>();
  private final Path journal;
  private int enqueued;

  /** Ordered tasks without a limit, which fill all slots and the queue. */
  private final Path crowdJournal;

  private int crowd;

  public FlowWorkload(SharedStack stack, Path folder) throws IOException {
    this.stack = stack;
    journal = Files.createFile(folder.resolve("flow"));
    crowdJournal = Files.createFile(folder.resolve("crowd"));
  }

  @Override
  public void close() {
    processes.forEach(AppProcess::close);
  }

  private WorkerProcess.Spec worker() {
    return WorkerProcess.on(stack.broker.uri(USER, USER))
        .queue("tasks", SharedStack.MAX_LENGTH)
        .concurrency(3)
        .running(JournalWorker.class);
  }

  /** It always has a free slot, and the broker gives it up soon after it freezes. */
  private WorkerProcess fragileWorker() {
    return kept(
        worker()
            .concurrency(LIMIT + 1)
            .set("spring.rabbitmq.requested-heartbeat", "2s")
            .startReady());
  }

  private <P extends AppProcess> P kept(P process) {
    processes.add(process);
    return process;
  }

  @Override
  public void start() {
    stack.broker.addUser(USER, USER);
    kept(worker().start());
    kept(worker().start());
  }

  @Override
  public Map<String, Executable> faults() {
    Map<String, Executable> all = new LinkedHashMap<>();
    for (String point : List.of("ADMISSION_BEFORE_COMMIT", "ADMISSION_COMMITTED")) {
      all.put(
          point,
          () -> {
            ProducerProcess dying = kept(stack.engines().failAt(point, 3).start());
            Deadline.await(point, Deadline.HEALED, () -> flows() && !dying.isAlive());
          });
    }
    all.put("two-engines.pause-and-kill", this::pauseAndKillEngines);
    all.put(
        "flow-worker.freeze-and-kill",
        () -> {
          WorkerProcess fragile = fragileWorker();
          freeze(fragile);
          beforeFault("flow-worker.kill");
          fragile.kill9();
        });
    return all;
  }

  private void pauseAndKillEngines() throws IOException, InterruptedException {
    ProducerProcess second = kept(stack.engines().startReady());
    for (ProducerProcess paused : List.of(second, stack.engine())) {
      beforeFault("engine.pause");
      pause(paused);
    }
    beforeFault("engine.kill");
    stack.engine().sigstop();
    Thread.sleep(1000);
    stack.replaceEngine(() -> second);
    beforeFault("only-engine.kill");
    stack.replaceEngine(stack.engines()::startReady);
    Deadline.await(
        "the crowd has gone",
        Deadline.HEALED,
        () -> stack.count("turn where lane_key like 'c%'") == 0);
  }

  @Override
  public void check() throws IOException {
    Deadline.awaitAsserted(
        "all tasks have succeeded, and no permit or lane is left",
        Duration.ofMinutes(5),
        () -> {
          assertThat(stack.count("task where queue = 'tasks' and state = 'SUCCEEDED'"))
              .isEqualTo(enqueued + crowd);
          assertThat(stack.count("turn") + stack.count("lane") + stack.count("turn_request"))
              .isZero();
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
    try (Warren warren = Warren.connect(stack.broker.uri())) {
      warren
          .stored()
          .enqueueAll(
              IntStream.range(before, crowd)
                  .mapToObj(i ->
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

  @Override
  public void beforeFault(String fault) throws IOException {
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
      try (Warren warren = Warren.connect(stack.broker.uri())) {
        warren
            .stored()
            .enqueueAll(
                IntStream.range(enqueued, enqueued + BACKLOG)
                    .mapToObj(i ->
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
}
