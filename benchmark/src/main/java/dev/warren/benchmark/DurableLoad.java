package dev.warren.benchmark;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** The callers of {@link DurableBenchmark}. */
final class DurableLoad implements Load {
  static final String WARREN = "durable-warren";
  static final String STEPS = "steps";
  static final String PLAIN = "plain";
  static final String SLEEP = "sleep";

  /** The number of recorded steps follows. */
  static final String RESUME = "resume";

  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private final Warren warren;
  private final StoredTasks tasks;

  DurableLoad(Arguments arguments) {
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.WARN);
    warren = StoredStack.connect(arguments, arguments.text("store", ""));
    tasks = warren.stored();
  }

  @Override
  public RemoteClient.Round round(String way, int size, Duration time) throws Exception {
    long began = System.nanoTime();
    long[] nanos =
        switch (way) {
          case STEPS -> Callers.run(size, time, () -> call(NothingWorker.THREE_STEPS.with("")));
          case PLAIN -> Callers.run(size, time, () -> call(NothingWorker.NOTHING.with(1)));
          case SLEEP -> sleep(size);
          default ->
              Callers.run(
                  size, time, () -> resume(Integer.parseInt(way.substring(RESUME.length()))));
        };
    return RemoteClient.Round.of(nanos.length, nanos, (System.nanoTime() - began) / 1e9);
  }

  private long call(TaskCall<?> call) throws Exception {
    long began = System.nanoTime();
    tasks.result(tasks.enqueue(call)).get(PATIENCE);
    return System.nanoTime() - began;
  }

  private long resume(int steps) throws Exception {
    TaskId<Integer> id = tasks.enqueue(NothingWorker.AWAIT.with(steps));
    awaitAsleep(id);
    AsyncResult<Integer> result = tasks.result(id);
    long began = System.nanoTime();
    tasks.signal(id, NothingWorker.GO, 1);
    result.get(PATIENCE);
    return System.nanoTime() - began;
  }

  private long[] sleep(int sleepers) throws InterruptedException {
    List<TaskId<Integer>> ids =
        tasks.enqueueAll(Collections.nCopies(sleepers, NothingWorker.AWAIT.with(0)));
    for (int i = ids.size() - 1; i >= 0; i -= 100) {
      awaitAsleep(ids.get(i));
    }
    return new long[] {0};
  }

  private void awaitAsleep(TaskId<?> id) throws InterruptedException {
    Deadline deadline = Deadline.in(PATIENCE);
    while (!isAsleep(id)) {
      if (deadline.hasPassed()) {
        throw new IllegalStateException("task " + id + " does not wait after " + PATIENCE);
      }
      Thread.sleep(50);
    }
  }

  private boolean isAsleep(TaskId<?> id) {
    try {
      return tasks.find(id).orElseThrow().state() == TaskStatus.State.SCHEDULED;
    } catch (WarrenException.EngineUnavailableException e) {
      return false; // it is still in the intake
    }
  }

  @Override
  public void close() {
    warren.close();
  }
}
