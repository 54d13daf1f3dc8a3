package dev.warren.worker.execute;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.Isolation;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.RetryPolicy;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.StepRun;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs each task in a thread or a process, and within the limits, as its rules say. Thread-safe.
 */
public final class IsolationRouter implements TaskExecutor {

  private final TaskRegistry registry;
  private final TaskRules byDefault;
  private final TaskExecutor threads;
  private final Supplier<TaskExecutor> makeProcesses;
  private @Nullable TaskExecutor processes; // guarded by this
  private boolean closed; // guarded by this
  private int slots; // guarded by this; 0 for the initial number

  /**
   * @param byDefault the defaults for rules that a task does not set
   * @param processes creates the executor for tasks in processes: at once if processes are the
   *     default, otherwise with the first such task
   */
  public IsolationRouter(
      TaskRegistry registry,
      TaskRules byDefault,
      TaskExecutor threads,
      Supplier<TaskExecutor> processes) {
    this.registry = registry;
    this.byDefault = byDefault;
    this.threads = threads;
    this.makeProcesses = processes;
    if (byDefault.isolation() == Isolation.PROCESS) {
      processExecutor();
    }
  }

  /** Returns a router that gives each task to one executor, whatever the task asks for. */
  public static IsolationRouter only(TaskRegistry registry, Isolation kind, TaskExecutor executor) {
    TaskRules rules = new TaskRules(kind, null, null, RetryPolicy.NONE, null);
    return new IsolationRouter(registry, rules, executor, () -> executor);
  }

  /** Starts no child, which would have neither the time nor the mocks of a test. */
  public synchronized void runAllInThreads() {
    processes = threads;
  }

  private synchronized TaskExecutor processExecutor() {
    TaskExecutor made = processes;
    if (made == null) {
      made = makeProcesses.get();
      processes = made;
      if (slots > 0) {
        made.resize(slots);
      }
      if (closed) {
        made.close();
      }
    }
    return made;
  }

  private synchronized Optional<TaskExecutor> processesIfMade() {
    return Optional.ofNullable(processes);
  }

  @Override
  public Isolation isolation(TaskMessage task) {
    return registry.rules(task).or(byDefault).isolation();
  }

  @Override
  public Outcome run(TaskMessage task, Controls controls, @Nullable ChunkRun chunk) {
    TaskRules rules = registry.rules(task).or(byDefault);
    TaskExecutor executor = rules.isolation() == Isolation.PROCESS ? processExecutor() : threads;
    Outcome outcome = executor.run(rules.limiting(task), controls, chunk);
    if (chunk != null
        && outcome instanceof Outcome.Unsuccessful ended
        && ended.hasTimeLimitError()
        && ChunkMessage.isStored(task)
        && registry.failsAsAWhole(ChunkMessage.called(task))) {
      Outcome.Failed timeout = new Outcome.Failed(new Failure(ended.error()));
      chunk.failBatch(
          task,
          used ->
              timeout.retried(
                  rules.retries(), new TimeoutException(), RetryBudget.withUsed(task, used)));
    }
    if (!(outcome instanceof Outcome.Failed failed && failed.hasTimeLimitError())) {
      return outcome;
    }
    List<TaskMessage> calls = registry.callsThatFailWith(task);
    if (calls != null) {
      return new Outcome.Batch(
          calls.stream()
              .<Outcome>map(call -> failed.retried(rules.retries(), new TimeoutException(), call))
              .toList());
    }
    boolean hasAdvanced =
        (chunk != null && chunk.hasFinishedItems())
            || (StepLine.current() instanceof StepRun run && run.hasAdvanced());
    return failed.retried(
        rules.retries(), new TimeoutException(), hasAdvanced ? RetryBudget.renewed(task) : task);
  }

  @Override
  public void stopping() {
    threads.stopping();
    processesIfMade().ifPresent(TaskExecutor::stopping);
  }

  @Override
  public boolean isReady() {
    return processesIfMade().map(TaskExecutor::isReady).orElse(true);
  }

  @Override
  public void resize(int count) {
    synchronized (this) {
      slots = count;
    }
    processesIfMade().ifPresent(made -> made.resize(count));
  }

  @Override
  public List<Long> processes() {
    return processesIfMade().map(TaskExecutor::processes).orElse(List.of());
  }

  /** A slot that waits for a free process shows its own stack. */
  @Override
  public CompletableFuture<List<ThreadStack>> stacks(Thread slot) {
    return ask(executor -> executor.stacks(slot));
  }

  @Override
  public CompletableFuture<List<LogLine>> log(Thread slot, String id) {
    return ask(executor -> executor.log(slot, id));
  }

  /** Asks the processes first, and then the threads. */
  private <T> CompletableFuture<List<T>> ask(
      Function<TaskExecutor, CompletableFuture<List<T>>> question) {
    return processesIfMade()
        .map(question)
        .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
        .thenCompose(inChild ->
            inChild.isEmpty()
                ? question.apply(threads)
                : CompletableFuture.completedFuture(inChild));
  }

  @Override
  public void close() {
    threads.close();
    synchronized (this) {
      closed = true;
    }
    processesIfMade().ifPresent(TaskExecutor::close);
  }
}
