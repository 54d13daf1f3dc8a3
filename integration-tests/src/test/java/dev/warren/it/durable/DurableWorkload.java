package dev.warren.it.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StreamEvent;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.it.campaign.SharedStack;
import dev.warren.it.campaign.Workload;
import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.WorkerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/**
 * Durable tasks: no recorded step begins again, all runs agree, each undo runs, and no task stays
 * asleep.
 */
public final class DurableWorkload implements Workload {
  private static final String QUEUE = "sagas";
  private static final int WANTED = Integer.getInteger("warren.durable.tasks", 0);
  private static final int AT_ONCE = WANTED > 0 ? 100 : 10;

  private final SharedStack stack;
  private final Path folder;
  private final List<TaskId<String>> ids = new ArrayList<>();
  private final List<Integer> unsignalled = new ArrayList<>();
  private final WorkerProcess children;
  private WorkerProcess threads;
  private TaskId<Integer> halting;
  private TaskId<Integer> large;
  private TaskId<Object> talking;

  public DurableWorkload(SharedStack stack, Path folder) {
    this.stack = stack;
    this.folder = folder;
    threads = worker("thread", 4).start();
    children = worker("process", 1).start();
  }

  @Override
  public void close() {
    threads.close();
    children.close();
  }

  private WorkerProcess.Spec worker(String isolation, int slots) {
    return WorkerProcess.on(stack.broker.uri())
        .queue(QUEUE, SharedStack.MAX_LENGTH)
        .concurrency(slots)
        .set("warren.worker.isolation", isolation)
        .running(DurableWorker.class);
  }

  @Override
  public void start() throws Exception {
    threads.awaitReady();
    children.awaitReady();
    halting =
        stack
            .tasks()
            .enqueue(
                TaskRef.of(Saga.HALT, Integer.class)
                    .with(folder.resolve("halts").toString())
                    .onQueue(QUEUE));
    large = stack.tasks().enqueue(TaskRef.of(Saga.LARGE, Integer.class).with().onQueue(QUEUE));
    talking = stack.tasks().enqueue(TaskRef.of(Saga.TALK, Object.class).with().onQueue(QUEUE));
    stack
        .tasks()
        .result(talking)
        .get(Deadline.HEALED); // more losses would end a task without steps
  }

  @Override
  public boolean wantsMore() {
    return ids.size() < WANTED;
  }

  @Override
  public void check() throws IOException {
    stack.awaitFinished(QUEUE);
    assertThat(stack.tasks().find(halting).orElseThrow().result()).isGreaterThan(3);
    assertThat(stack.tasks().find(large).orElseThrow().result()).isEqualTo(850_000);
    assertThat(
            stack
                .tasks()
                .follow(talking, Saga.SAID, 0)
                .map(event ->
                    event.offset()
                        + " "
                        + ((StreamEvent.Chunk<String>) event).value().replace("\"", "")))
        .containsExactlyElementsOf(
            IntStream.range(0, Saga.CHUNKS).mapToObj(i -> (i + 1) + " " + i).toList());
    assertThat(Files.readAllLines(folder.resolve("halts")))
        .containsOnly("step-0", "step-1", "step-2");
    checkSagas();
  }

  @Override
  public Map<String, Executable> faults() {
    Map<String, Executable> all = new LinkedHashMap<>();
    all.put(
        "worker.kill",
        () -> {
          threads.kill9();
          threads = worker("thread", 4).startReady();
        });
    all.put("connections.close", stack::closeConnections);
    all.put("children.kill", () -> children.signalDescendants("KILL"));
    for (String point : List.of("STEP_COMMITTED", "STEP_BEFORE_COMMIT", "S12_BEFORE_COMMIT")) {
      all.put(point, () -> stack.killEngineAt(point, 1, () -> begin(stack.tasks()::enqueue)));
    }
    all.put("worker.freeze", () -> freeze(threads));
    all.put("engine.freeze", () -> freeze(stack.engine()));
    all.put("children.freeze", this::freezeChildren);
    return all;
  }

  /** Half of the tasks get their signals before the fault. */
  @Override
  public void beforeFault(String name) {
    int steps = steps();
    for (int i = 0; i < AT_ONCE; i++) {
      begin(stack::enqueue);
      if (i % 2 == 0) {
        signal(unsignalled.removeLast());
      }
    }
    Deadline.await("steps are recorded", Deadline.HEALED, () -> steps() > steps);
  }

  @Override
  public void afterFault() {
    unsignalled.forEach(this::signal);
    unsignalled.clear();
  }

  private void begin(Function<TaskCall<String>, TaskId<String>> enqueue) {
    unsignalled.add(ids.size());
    ids.add(
        enqueue.apply(
            Saga.RUN.with(journal().toString(), ids.size()).onQueue(QUEUE).maxRetries(20)));
  }

  private void signal(int number) {
    stack.signal(ids.get(number), Saga.GO, number);
  }

  /** The broker gives the process's messages to others, and the process goes on afterwards. */
  private void freeze(AppProcess process) {
    freeze(process::sigstop, process::sigcont);
  }

  private void freeze(Runnable stop, Runnable resume) {
    stop.run();
    stack.closeConnections();
    LockSupport.parkNanos(Duration.ofSeconds(6).toNanos());
    resume.run();
  }

  /** The worker goes on, and loses its connection while its child is frozen. */
  private void freezeChildren() {
    freeze(() -> children.signalDescendants("STOP"), () -> children.signalDescendants("CONT"));
  }

  private int steps() {
    return stack.count("task_step");
  }

  private Path journal() {
    return folder.resolve("journal");
  }

  private void checkSagas() throws IOException {
    SagaJournal journal = new SagaJournal(Files.readAllLines(journal()));
    assertThat(journal.violations()).isEmpty();
    for (int i = 0; i < ids.size(); i++) {
      Map<String, Object> task =
          stack.store.queryForMap(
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
