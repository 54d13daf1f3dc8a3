package dev.warren.worker.execute;

import dev.warren.Progress;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.celery.Step;
import dev.warren.wire.codec.Causes;
import dev.warren.worker.Snooze;
import dev.warren.worker.chunk.ChunkCheckpoint;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.chunk.ChunkResults;
import dev.warren.worker.chunk.ChunkRun;
import dev.warren.worker.current.CurrentTask;
import dev.warren.worker.log.TaskLog;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.log.TaskLogs;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.SecretTexts;
import dev.warren.worker.step.OnceDeferredException;
import dev.warren.worker.step.StepJournal;
import dev.warren.worker.step.StepLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Runs a task in the calling thread, which is a slot's. Any exception of the task becomes an {@link
 * Outcome}.
 *
 * <p>A task is interrupted at its time limits. A thread cannot be killed, so a task that ignores
 * its interrupt is stuck. The executor reports this {@link TimeLimits#GRACE} later, and the task
 * keeps its thread until it ends by itself.
 */
public final class ThreadExecutor implements TaskExecutor {

  private static final String ROLLED_BACK =
      "the transaction around replaceWith was rolled back, so the replacement does not run; call"
          + " replaceWith in the @Transactional task method itself, or after the transaction";

  private static final ThreadLocal<ChunkLog> LOGS = ThreadLocal.withInitial(ChunkLog::inHeap);

  private final TaskRegistry registry;
  private final ScheduledExecutorService timer;
  private final TaskLogs logs;
  private final double stackAt;
  private volatile boolean stopping;

  /** Creates an executor that keeps no logs. */
  public ThreadExecutor(TaskRegistry registry, ScheduledExecutorService timer) {
    this(registry, timer, TaskLogs.NONE, 0);
  }

  /**
   * Creates an executor for the tasks of a registry.
   *
   * @param timer interrupts tasks at their time limits; the caller owns it
   * @param logs keeps what tasks log; closed with this executor
   * @param stackAt the share of its first time limit at which a task logs its stack; 0 for never
   */
  public ThreadExecutor(
      TaskRegistry registry, ScheduledExecutorService timer, TaskLogs logs, double stackAt) {
    this.registry = registry;
    this.timer = timer;
    this.logs = logs;
    this.stackAt = stackAt;
  }

  @Override
  public void stopping() {
    stopping = true;
  }

  @Override
  public boolean isReady() {
    return true;
  }

  /** As below, but waits for a stuck task to end. */
  public Outcome run(TaskMessage task, BooleanSupplier revoked, Consumer<Progress> reports) {
    return run(task, revoked, reports, outcome -> {});
  }

  @Override
  public Outcome run(TaskMessage task, Controls controls, @Nullable ChunkRun chunk) {
    if (chunk == null) {
      return runLogged(task, null, controls);
    }
    ChunkLog items = LOGS.get();
    chunk.begin(items, task, timer);
    try {
      return runLogged(task, items, controls);
    } finally {
      chunk.end();
    }
  }

  /**
   * Runs a task in a child process, whose worker cancels it and follows its items.
   *
   * @param items the log of a chunk whose items have their own rules; else null
   */
  public Outcome runInChild(
      TaskMessage task, Consumer<Progress> reports, @Nullable ChunkLog items) {
    return runLogged(task, items, new Controls(() -> false, reports, outcome -> {}));
  }

  private Outcome runLogged(TaskMessage task, @Nullable ChunkLog items, Controls controls) {
    ChunkItems packed = ChunkItems.in(task);
    if (items != null && packed != null && packed.areCalls()) {
      return callEach(task, packed, items, call -> call(call, null, controls));
    }
    TaskLog log = logs.begin(task);
    if (log == null) {
      return call(task, items, controls);
    }
    try {
      Consumer<Outcome> stuck = early -> controls.stuck().accept(logs.with(log, early));
      return logs.with(
          log, call(task, items, new Controls(controls.revoked(), controls.reports(), stuck)));
    } finally {
      logs.end(task, log);
    }
  }

  /** Runs single calls that have come together, up to the first that does not succeed. */
  private Outcome callEach(
      TaskMessage run, ChunkItems calls, ChunkLog log, Function<TaskMessage, Outcome> call) {
    ChunkResults results = new ChunkResults(run, log, registry.wire());
    Supplier<List<JsonNode>> arguments = calls.reader();
    while (results.size() < calls.size() && !stopping && results.begin(1)) {
      String id = calls.ids().get(results.size());
      TaskLogContext.next(id);
      Outcome outcome = call.apply(run.asCall(id, calls.task(), arguments.get()));
      if (!(outcome instanceof Outcome.Succeeded(Object result, var _))) {
        return outcome;
      }
      try {
        results.add(result);
      } catch (ChunkResults.EarlyEnd e) {
        return e.outcome();
      }
    }
    return stopping && results.size() == 0 && results.value() == null
        ? Outcome.abandoned()
        : Outcome.succeeded(results.value());
  }

  private Outcome call(TaskMessage task, @Nullable ChunkLog items, Controls controls) {
    if (!StepLine.currentMayBegin()) {
      return Outcome.staleClaim();
    }
    ThreadState before = ThreadState.now();
    BooleanSupplier revoked = controls.revoked();
    TimeLimits limits = TimeLimits.begin(task, timer, stackAt, controls.stuck());
    RunningTask.Watch watch =
        new RunningTask.Watch(
            () -> stopping || limits.havePassed() || revoked.getAsBoolean(),
            isLast ->
                !stopping
                    && !revoked.getAsBoolean()
                    && (isLast ? limits.mayCommit() : limits.hard() == null),
            () -> stopping,
            () -> limits.hard() != null,
            revoked);
    RunningTask context = new RunningTask(task, controls.reports(), watch);
    context.logsItemsIn(items);
    CurrentTask.set(context);
    try {
      Object value = callOrReplay(task, context);
      context.requireNotStopped();
      if (context.isEndedByCancel(value)) {
        return Outcome.terminated();
      }
      context.output().succeeded();
      Duration exceeded = limits.hard();
      return exceeded == null ? succeeded(task, value) : Outcome.timeLimitExceeded(exceeded, null);
    } catch (UnknownTaskException e) {
      return Outcome.unknownTask(String.valueOf(e.getMessage()));
    } catch (ReplacedException e) {
      return e.isRolledBack()
          ? Outcome.failed(new IllegalStateException(ROLLED_BACK))
          : new Outcome.Replaced(e.steps());
    } catch (UndecodableException e) {
      return e.outcome();
    } catch (OnceDeferredException e) {
      e.endSuperseded(StepLine.current());
      return e.outcome();
    } catch (ChunkResults.EarlyEnd e) {
      return e.outcome();

    } catch (Throwable thrown) {
      return failed(context, thrown, limits, revoked);
    } finally {
      limits.end();
      context.end();
      Thread.interrupted(); // what a cancelled task has said is worth more than one try
      context.output().close();
      SecretTexts.endRun();
      CurrentTask.set(null);
      before.restore();
      Thread.interrupted(); // a late interrupt must not hit the next task
    }
  }

  /** The last item of a stored chunk comes as a plain task, and may have run with the chunk. */
  private @Nullable Object callOrReplay(TaskMessage task, RunningTask context) throws Throwable {
    if (!ChunkMessage.is(task.task()) && ChunkCheckpoint.mayExist(task)) {
      ChunkCheckpoint checkpoint = new ChunkCheckpoint(task);
      if (checkpoint.has(0)) {
        return checkpoint.replay(0);
      }
    }
    return registry.call(task.task(), args(task), kwargs(task), context);
  }

  /** Determines the outcome of an exception, whose own methods are task code and may throw, too. */
  private Outcome failed(
      RunningTask context, Throwable thrown, TimeLimits limits, BooleanSupplier revoked) {
    TaskMessage task = context.message();
    StepJournal steps = context.journal();
    try {
      boolean isRevoked = revoked.getAsBoolean();
      if (isRevoked && steps != null) {
        return Outcome.terminated(); // whatever has ended the run, its undo replay follows
      }
      Outcome ended = ended(task, thrown, limits, () -> isRevoked);
      if (!(ended instanceof Outcome.Failed failed)) {
        return ended;
      }
      List<TaskMessage> calls = isRevoked ? null : registry.callsThatFailWith(task);
      if (calls != null) {
        return new Outcome.Batch(
            calls.stream()
                .map(call ->
                    snoozedOrRetried(
                        failed.hasTimeLimitError() ? failed : failure(call, thrown), thrown, call))
                .toList());
      }
      Outcome decided = steps != null && !failed.hasTimeLimitError() ? steps.outcome(failed) : null;
      boolean hasAdvanced = context.hasFinishedItems() || (steps != null && steps.hasAdvanced());
      TaskMessage counted = hasAdvanced ? RetryBudget.renewed(task) : task;
      return decided != null ? decided : snoozedOrRetried(failed, thrown, counted);
    } catch (Throwable broken) {
      return Outcome.failed(thrown);
    }
  }

  private Outcome ended(
      TaskMessage task, Throwable thrown, TimeLimits limits, BooleanSupplier revoked) {
    boolean interrupted = wasInterrupted(thrown);
    Duration hard = limits.hard();
    Duration soft = limits.soft();
    if (interrupted && revoked.getAsBoolean()) {
      return Outcome.terminated();
    }
    if (hard != null) {
      return Outcome.timeLimitExceeded(hard, thrown);
    }
    if (stopping) { // a task may turn its interrupt into any exception

      return Outcome.abandoned();
    }
    if (interrupted && soft != null) {
      return Outcome.softTimeLimitExceeded(soft, thrown);
    }
    return failure(task, thrown);
  }

  private Outcome.Failed failure(TaskMessage task, Throwable thrown) {
    Outcome.Failed failed = Outcome.failed(thrown);
    return hasJavaCaller(task) ? failed : failed.inPython(thrown, registry.pythonNames());
  }

  private Outcome snoozedOrRetried(Outcome.Failed ended, Throwable thrown, TaskMessage task) {
    boolean maySnooze = !ChunkMessage.is(task.task()) || ChunkMessage.isItemized(task);
    return thrown instanceof Snooze snooze && maySnooze && !ended.hasTimeLimitError()
        ? ended.snoozed(snooze)
        : ended.retried(registry.rules(task).retries(), thrown, task);
  }

  /** The outcome of one call of a batch, by that call's own retries. */
  private Outcome outcome(BatchTask.Item item) {
    TaskMessage call = item.context.message();
    Throwable thrown = item.failure;
    if (thrown == null) {
      return succeeded(call, item.value);
    }
    if (thrown instanceof UnknownTaskException unknown) {
      return Outcome.unknownTask(String.valueOf(unknown.getMessage()));
    }
    if (thrown instanceof UndecodableException undecodable) {
      return undecodable.outcome();
    }
    return snoozedOrRetried(failure(call, thrown), thrown, call);
  }

  private Outcome succeeded(TaskMessage task, @Nullable Object value) {
    if (value instanceof BatchTask.Ends batch) {
      return new Outcome.Batch(batch.items().stream().map(this::outcome).toList());
    }
    return Outcome.succeeded(hasCeleryCaller(task) ? registry.pythonValues().of(value) : value);
  }

  /** Whether the result goes to a program that is not Warren. */
  static boolean hasCeleryCaller(TaskMessage task) {
    String queue = task.replyTo();
    List<Signature> chain = task.canvas().chain();
    if (queue == null && !chain.isEmpty()) {
      queue = Step.of(chain.get(0)).replyTo(); // of the last step
    }
    return queue != null && !queue.startsWith("warren.");
  }

  /** Whether a Java program has made this stored call, and not REST or Celery. */
  static boolean isStoredByJava(TaskMessage task) {
    return task.headers().containsKey(CustomHeaders.FROM_JAVA) && isStored(task);
  }

  /** Whether a Java program has sent this call through a pool. */
  static boolean isDirectFromJava(TaskMessage task) {
    return !isStored(task)
        && (task.headers().containsKey(CustomHeaders.FROM_JAVA) || repliesTo(task, "warren."));
  }

  private static boolean isStored(TaskMessage task) {
    return repliesTo(task, WireFormat.STORE_REPLIES);
  }

  private static boolean repliesTo(TaskMessage task, String prefix) {
    String queue = task.replyTo();
    return queue != null && queue.startsWith(prefix);
  }

  /** Whether a Java program reads the result. REST and Celery take it as JSON. */
  static boolean isReadInJava(TaskMessage task) {
    return isStored(task) ? isStoredByJava(task) : repliesTo(task, "warren.");
  }

  /** Whether the reply goes to a client or a producer of Warren, in whatever version. */
  private static boolean hasJavaCaller(TaskMessage task) {
    return repliesTo(task, "warren.reply.") || isStored(task);
  }

  private static boolean wasInterrupted(Throwable thrown) {
    if (Causes.of(thrown).stream().anyMatch(InterruptedException.class::isInstance)) {
      return true;
    }
    return Thread.currentThread().isInterrupted();
  }

  @Override
  public CompletableFuture<List<LogLine>> log(Thread slot, String id) {
    return CompletableFuture.completedFuture(lines(id));
  }

  /** What a running task has logged so far: its latest lines, if its caller wants them. */
  public List<LogLine> lines(String id) {
    return logs.lines(id);
  }

  @Override
  public void close() {
    logs.close();
  }

  static List<JsonNode> args(TaskMessage task) {
    List<JsonNode> args = new ArrayList<>(task.args().size());
    task.args().forEach(value -> args.add((JsonNode) value));
    return args;
  }

  static Map<String, JsonNode> kwargs(TaskMessage task) {
    Map<String, JsonNode> kwargs = new LinkedHashMap<>();
    task.kwargs().forEach((name, value) -> kwargs.put(name, (JsonNode) value));
    return kwargs;
  }
}
