package dev.warren.worker.job;

import dev.warren.collection.ConcurrentMultimap;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.outcome.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that run in a worker. Thread-safe. */
public final class RunningTasks {
  private static final Logger log = LoggerFactory.getLogger(RunningTasks.class);

  private final ConcurrentMultimap<String, Run> running = new ConcurrentMultimap<>();

  /** One run of a task. Only its first outcome counts. */
  public record Run(
      Job job,
      TaskMessage task,
      Instant startedAt,
      Thread thread,
      AtomicReference<@Nullable Consumer<Outcome>> ending) {
    Run(Job job, TaskMessage task, Instant startedAt, Consumer<Outcome> end) {
      this(job, task, startedAt, Thread.currentThread(), new AtomicReference<>(end));
    }

    void end(Outcome outcome) {
      Consumer<Outcome> first = ending.getAndSet(null);
      if (first != null) {
        first.accept(outcome);
      }
    }
  }

  /** Notes a run of the calling thread, until {@link #end}. */
  void begin(Run run) {
    running.add(run.job.task().id(), run);
  }

  void end(Run run) {
    running.remove(run.job.task().id(), run);
  }

  public Stream<Run> all() {
    return running.values();
  }

  /** Returns the runs of the job with an id. After a lost channel there may be two. */
  public List<Run> of(String id) {
    return running.get(id);
  }

  /** Returns null if the task does not run here. */
  public @Nullable Thread threadOf(String id) {
    return all().filter(run -> id.equals(run.task.id())).map(Run::thread).findAny().orElse(null);
  }

  /**
   * Abandons tasks that called {@code System.exit}: that call waits for the worker to stop, and the
   * worker would wait for the task.
   */
  public void abandonExiting() {
    all()
        .forEach(run -> {
          if (isExiting(run.thread)) {
            log.warn("task {} called System.exit, which ends this worker", run.task.id());
            run.job.held().abandon();
          }
        });
  }

  private static boolean isExiting(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame ->
            frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit"));
  }
}
