package dev.warren.worker.execute;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.Progress;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.client.submit.Messages;
import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.process.WorkerObjects;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Signature;
import dev.warren.worker.Race;
import dev.warren.worker.Retry;
import dev.warren.worker.Steps;
import dev.warren.worker.Subtask;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.step.OpenTransaction;
import dev.warren.worker.step.StepHost;
import dev.warren.worker.step.StepJournal;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.TaskOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/** A task's context, created in the thread that runs the task. Thread-safe. */
public final class RunningTask implements StepHost {

  private static final Steps NO_STEPS = new Steps() {};

  /**
   * Tells a run why it should end.
   *
   * @param askedToEnd whether an interrupt of the thread is meant for the task: it was cancelled, a
   *     time limit has passed, or the worker stops
   * @param counts whether this run still counts. It is told whether the run ends with the commit
   * @param isStopped whether a stopping worker has interrupted this run
   * @param isRevoked whether a cancellation has interrupted this run
   */
  record Watch(
      BooleanSupplier askedToEnd,
      Predicate<Boolean> counts,
      BooleanSupplier isStopped,
      BooleanSupplier isTimedOut,
      BooleanSupplier isRevoked) {

    private Watch(BooleanSupplier askedToEnd) {
      this(askedToEnd, isLast -> true, () -> false, () -> false, () -> false);
    }
  }

  private final TaskMessage task;
  private volatile int committedItem = -1; // written by the thread that calls the method

  private final @Nullable Instant deadline;
  private final Consumer<Progress> reports;
  private final Watch watch;
  private final boolean isPart;
  private final int slot = SlotNumber.current();
  private volatile boolean isInBatch; // set before the task is called
  private final TaskOutput output;
  private volatile @Nullable Progress progress; // written by any thread of the task
  private volatile Steps steps = NO_STEPS; // set before a durable method is called
  private volatile @Nullable StepJournal journal; // as steps
  private int item; // used by the task's thread, and those that an item starts
  private @Nullable ChunkLog log; // set before the task is called
  private volatile @Nullable Thread thread = Thread.currentThread(); // null once the task has ended

  RunningTask(TaskMessage task, Consumer<Progress> reports, Watch watch) {
    this(task, deadline(task), reports, watch, false);
  }

  private RunningTask(
      TaskMessage task,
      @Nullable Instant deadline,
      Consumer<Progress> reports,
      Watch watch,
      boolean isPart) {
    this.watch = watch;
    this.isPart = isPart;
    this.output = new TaskOutput(task.id(), isPart ? null : StepLine.current());
    this.task = task;
    this.deadline = deadline;
    this.reports = reports;
  }

  private static @Nullable Instant deadline(TaskMessage task) {
    if (task.softTimeLimit() == null && task.timeLimit() == null) {
      return null;
    }
    return Stream.of(task.softTimeLimit(), task.timeLimit())
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder())
        .map(limit -> Instant.now().plus(limit))
        .orElse(null);
  }

  /**
   * Creates the context for a chunk's items. Only the chunk reports its progress, not its items.
   */
  static RunningTask items(RunningTask running) {
    return new RunningTask(running.task, running.deadline, progress -> {}, running.watch, true);
  }

  /** Creates the context of one call of this batch. */
  RunningTask ofCall(TaskMessage call) {
    RunningTask its =
        new RunningTask(call, deadline, progress -> {}, new Watch(watch.askedToEnd), true);
    its.isInBatch = hasCaller();
    return its;
  }

  /** Clears the thread's interrupt, and returns whether it was meant for the task. */
  boolean takeInterrupt() {
    return Thread.interrupted() && watch.askedToEnd.getAsBoolean();
  }

  /** Creates the context for a task without a caller, with the task's name as its id. */
  public static RunningTask uncalled(String task) {
    TaskMessage message = TaskMessage.of(task, task, List.of(), Map.of());
    return new RunningTask(message, null, progress -> {}, new Watch(() -> false), true);
  }

  /** Returns whether the run is cancelled, stopped, or past its hard time limit. */
  @Override
  public boolean isGivenUp() {
    return !watch.counts.test(false);
  }

  @Override
  public boolean isStopped() {
    return watch.isStopped.getAsBoolean();
  }

  /** Returns whether the run is cancelled, and neither stopped nor past its hard time limit. */
  @Override
  public boolean isOnlyCancelled() {
    return isGivenUp() && !isStopped() && !watch.isTimedOut.getAsBoolean();
  }

  /** Throws unless this worker still wants the run. */
  @Override
  public void requireCounting(boolean isLastCommit) throws InterruptedException {
    if (!watch.counts.test(isLastCommit)) {
      throw StepLine.givenUp();
    }
  }

  /**
   * Code that returns after such an interrupt may have left its work undone, so its value does not
   * count.
   */
  @Override
  public void requireNotStopped() throws InterruptedException {
    if (isStopped()) {
      throw new InterruptedException("the worker stops, and the task runs again");
    }
  }

  /**
   * Throws if the items of a chunk may have returned early, for a stop, a cancellation or the hard
   * time limit.
   */
  void requireCompleted(@Nullable Object value) throws InterruptedException {
    requireNotStopped();
    if (watch.isTimedOut.getAsBoolean() || isEndedByCancel(value)) {
      throw new InterruptedException("the item was asked to end");
    }
  }

  /**
   * Returns whether a task, item or batch that has returned counts as revoked. Code may return
   * early for an interrupt in any way, so only a value or a commit shows that it has done its work.
   */
  boolean isEndedByCancel(@Nullable Object value) {
    return value == null && watch.isRevoked.getAsBoolean() && committedItem != item;
  }

  /** Records that the running task or item has committed its {@code once} transaction. */
  void committed() {
    committedItem = item;
  }

  /** Whether this is the context of a chunk's items, or of an initializer. */
  boolean isPart() {
    return isPart;
  }

  @Override
  public TaskMessage message() {
    return task;
  }

  /** False for an initializer. */
  boolean hasCaller() {
    return !isPart || isInBatch || ChunkMessage.is(task.task());
  }

  /** Sets the log of a chunk whose items have their own rules. */
  void logsItemsIn(@Nullable ChunkLog items) {
    log = items;
  }

  @Nullable ChunkLog log() {
    return log;
  }

  /** Returns whether this chunk has values, so that a failure is not that of its first item. */
  boolean hasFinishedItems() {
    return log != null && log.bytes() > 0;
  }

  /** The place of the running item in its chunk; 0 for a single task. */
  int item() {
    return item;
  }

  void beginItem(int place) {
    item = place;
  }

  @Override
  public String name() {
    return ChunkMessage.called(task);
  }

  /** Ends this context, because the thread continues with another task. */
  void end() {
    thread = null;
  }

  @Override
  public String id() {
    ItemPlace place = ItemPlace.of(task.headers());
    if (place != null) {
      return TaskIds.ofItem(UUID.fromString(place.part()), place.first() + (long) item).toString();
    }
    UUID first =
        isPart && task.headers().get(ChunkMessage.REPORTS) instanceof String id
            ? TaskIds.parse(id)
            : null;
    return first == null ? task.id() : TaskIds.ofItem(first, item).toString();
  }

  @Override
  public int attempt() {
    return task.attempt() - (task.retries() - retries());
  }

  @Override
  public int slot() {
    return slot;
  }

  @Override
  public String rootId() {
    String root = task.canvas().rootId();
    return root == null ? id() : root;
  }

  @Override
  public @Nullable String parentId() {
    return task.canvas().parentId();
  }

  @Override
  public @Nullable String groupId() {
    return task.canvas().group();
  }

  @Override
  public @Nullable Integer groupIndex() {
    return task.canvas().groupIndex();
  }

  @Override
  public int retries() {
    return item == 0 ? task.retries() : 0; // a chunk is retried from the item that has failed
  }

  @Override
  public @Nullable Integer priority() {
    return task.priority();
  }

  @Override
  public Map<String, @Nullable Object> headers() {
    return Collections.unmodifiableMap(task.headers());
  }

  @Override
  public Map<String, @Nullable Object> properties() {
    return Collections.unmodifiableMap(task.delivery());
  }

  @Override
  public @Nullable String replyTo() {
    return task.replyTo();
  }

  @Override
  public @Nullable Duration softTimeLimit() {
    return task.softTimeLimit();
  }

  @Override
  public @Nullable Duration timeLimit() {
    return task.timeLimit();
  }

  @Override
  public @Nullable Instant deadline() {
    return deadline;
  }

  @Override
  public <R> R replaceWith(Chain<R> chain) {
    throw replacedBy(chain.links().stream().map(this::following).toList());
  }

  /**
   * Replaces the task by a chord, as Celery does; its callback returns the results that it gets.
   */
  @Override
  public <R> List<R> replaceWith(Group<R> group) {
    List<Signature> tasks =
        group.calls().stream()
            .map(Chain::of)
            .map(one -> one.links().get(0))
            .map(this::following)
            .toList();
    Signature results =
        new Signature(AccumulateTask.NAME, List.of(), Map.of("index", 0), Map.of(), null, false);
    Map<String, Object> parts = Map.of("header", tasks, "body", results);
    throw replacedBy(
        List.of(new Signature(Signature.CHORD, List.of(), parts, Map.of(), "chord", false)));
  }

  private Signature following(Chain.Link link) {
    WorkerObjects.requireReceiver(link.call().task());
    return Messages.following(null, link, link.call().queue(), null);
  }

  private ReplacedException replacedBy(List<Signature> steps) {
    // A pool sends such an item again, as a task of its own.
    boolean isOfPool = ChunkMessage.isItemized(task) && !ChunkMessage.isStored(task);
    if (thread == null || (isPart && !isOfPool)) {
      throw new IllegalStateException(
          "only a running task can be replaced, and no item of a stored map or a batch");
    }
    if (this.steps != NO_STEPS) {
      throw Objects.requireNonNull(journal)
          .hold(
              "a durable task cannot be replaced; return the result of apply or continueAs instead");
    }
    ReplacedException replacement = new ReplacedException(steps);
    if (OpenTransaction.exists()) {
      ReplacementAdvice.watchTransaction(replacement);
    }
    return replacement;
  }

  @Override
  public void progress(long current, long total) {
    StepJournal its = journal;
    if (thread != null && (its == null || output.mayBeInAStep() || !its.isMuted())) {
      Progress latest = new Progress(current, total);
      progress = latest;
      reports.accept(latest);
    }
  }

  /** What this run has reported last; null if nothing. */
  @Override
  public @Nullable Progress latestProgress() {
    return progress;
  }

  @Override
  public <T> void publish(TaskValue<T> name, T value) {
    output.publish(name, value);
  }

  @Override
  public <T> void append(TaskStream<T> stream, T chunk) {
    output.append(stream, chunk);
  }

  @Override
  public <T> Consumer<T> appender(TaskStream<T> stream) {
    return output.appender(stream);
  }

  @Override
  public TaskOutput output() {
    return output;
  }

  @Override
  public boolean isCancelled() {
    Thread running = thread;
    return running != null && DeferredInterrupts.isPending(running);
  }

  // --- the steps of a durable task ---------------------------------------------------------------

  void hasSteps(Steps ofThisRun, StepJournal its) {
    steps = ofThisRun;
    journal = its;
  }

  /** Null unless a durable method was called. */
  @Nullable StepJournal journal() {
    return journal;
  }

  /** Whether the task was cancelled, has passed a time limit, or its worker stops. */
  @Override
  public boolean isAskedToEnd() {
    return watch.askedToEnd.getAsBoolean();
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    return steps.step(name, type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, TypeReference<T> type, StepBody<T, E> body) throws E {
    return steps.step(name, type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    return steps.stepOnce(name, type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    return steps.step(name, retry, type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, TypeReference<T> type, StepBody<T, E> body) throws E {
    return steps.step(name, retry, type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    return steps.stepOnce(name, retry, type, body);
  }

  @Override
  public Instant now(String name) {
    return steps.now(name);
  }

  @Override
  public boolean since(String change) {
    return steps.since(change);
  }

  @Override
  public void renamed(String before, String now) {
    steps.renamed(before, now);
  }

  @Override
  public void dropped(String name) {
    steps.dropped(name);
  }

  @Override
  public <R> R continueAs(TaskCall<R> call) {
    return steps.continueAs(call);
  }

  @Override
  public Race.Winner awaitFirst(String name, Race race) {
    return steps.awaitFirst(name, race);
  }

  @Override
  public String idempotencyKey() {
    return steps.idempotencyKey();
  }

  @Override
  public void undoWith(String name, TaskCall<?> call) {
    steps.undoWith(name, call);
  }

  @Override
  public void sleep(String name, Duration time) {
    steps.sleep(name, time);
  }

  @Override
  public void sleepUntil(String name, Instant timestamp) {
    steps.sleepUntil(name, timestamp);
  }

  @Override
  public <T> Optional<T> awaitSignal(String name, Signal<T> signal, Duration timeout) {
    return steps.awaitSignal(name, signal, timeout);
  }

  @Override
  public <T> T awaitSignal(String name, Signal<T> signal) {
    return steps.awaitSignal(name, signal);
  }

  @Override
  public <R> Subtask<R> start(String name, TaskCall<R> call) {
    return steps.start(name, call);
  }

  @Override
  public <R> List<Subtask<R>> start(String name, Group<R> group) {
    return steps.start(name, group);
  }

  @Override
  public void awaitAll(Collection<? extends Subtask<?>> children) {
    steps.awaitAll(children);
  }

  @Override
  public <S extends Subtask<?>> S awaitAny(String name, Collection<S> children) {
    return steps.awaitAny(name, children);
  }
}
