package dev.warren.worker.job;

import dev.warren.logging.OncePerMinute;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.DeadLetter;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.TurnRule;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.GiveBack;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.ProgressReports;
import dev.warren.worker.execute.TaskRateLimit;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.log.TaskLogContext;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.RetryPolicy;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.MaxTasks;
import dev.warren.worker.slot.Slots;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.StepRun;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * What happens to a job, from top to bottom: admit it, take its permits, claim it, run it, decide,
 * and tell its source. Thread-safe.
 *
 * <ul>
 *   <li>J1: Each job ends in one call to its source, unless the source has taken it back itself.
 *   <li>J2: A slot is free as soon as the task's code has ended. The source replies meanwhile.
 *   <li>J3: A store keeps the retries and the failures of its tasks. Only direct tasks become dead
 *       letters.
 * </ul>
 */
public final class JobLifecycle {

  private static final Duration NOT_STARTED_PAUSE = Duration.ofSeconds(1);

  /** The pauses of an unknown task double, so that a connected worker has it in milliseconds. */
  private static final Duration MIN_UNKNOWN_PAUSE = Duration.ofMillis(20);

  private static final Duration MAX_UNKNOWN_PAUSE = Duration.ofSeconds(2);

  /** An unknown task is reported once it has waited so long. */
  public static final Duration UNKNOWN_QUIET = Duration.ofSeconds(1);

  /** Callers take a silent task for lost, unless they are told how long it may wait for limits. */
  private static final Duration MAX_WAIT_FOR_LIMITS = Duration.ofDays(7);

  private static final Logger log = LoggerFactory.getLogger(JobLifecycle.class);

  private final Slots slots;
  private final TaskRegistry registry;
  private final WorkerProperties properties;
  private final TaskEvents events;
  private final TaskReporter reports;
  private final MaxTasks maxTasks;
  private final Clock clock;
  private final StallSigns signs;
  private final StoreRuns storeRuns;
  private final RunningTasks running = new RunningTasks();
  private final UnsettledJobs unsettled = new UnsettledJobs();
  private final ClosedLimits closedLimits;
  private final Suspects suspects;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final FailureLog failures = new FailureLog(new OncePerMinute());
  private volatile Observer observer = (job, task, outcome) -> {}; // set before the start

  /** Sees each outcome before the job's source does. */
  public interface Observer {
    void settles(Job job, TaskMessage task, Outcome outcome);
  }

  /**
   * @param beforeLast runs before the last task begins, if the worker has a limit of tasks
   */
  public JobLifecycle(
      Slots slots,
      WorkerProperties properties,
      TaskEvents events,
      WarrenTelemetry spans,
      Runnable beforeLast) {
    this.slots = slots;
    this.registry = slots.registry();
    this.properties = properties;
    this.events = events;
    this.reports = new TaskReporter(events, slots.executor(), registry, spans);
    this.maxTasks = new MaxTasks(properties.maxTasks(), beforeLast);
    this.clock = slots.clock();
    this.signs = new StallSigns(clock);
    this.closedLimits = new ClosedLimits(clock);
    this.suspects = new Suspects(properties);
    this.storeRuns = new StoreRuns(registry, properties.name(), suspects.maxLosses(), spans);
  }

  /** Takes a job through its life, in the calling slot. Never throws. */
  public void handle(Job job) {
    guarded(job, () -> proceed(job, job.task()));
  }

  // --- admit -------------------------------------------------------------------------------------

  private void proceed(Job job, TaskMessage task) {
    TaskLogContext.put(task.id());
    if (!ChordMessage.is(task)) { // a chord is read repeatedly, and reported when it is called
      reports.received(job, task);
    }
    switch (admit(job, task)) {
      case AdmissionDecision.Run _ -> takePermits(job, task);
      case AdmissionDecision.Undo _ -> inSlots(job, 1, () -> false, () -> claim(job, task, true));
      case AdmissionDecision.Chord _ -> call(job, task);
      case AdmissionDecision.End(Outcome outcome) -> settle(job, task, outcome, null);
      case AdmissionDecision.Defer(Duration pause) -> defer(job, task, pause);
      case AdmissionDecision.LostTooOften _ -> workerLost(job, asLastRun(job, task));
      case AdmissionDecision.NeedsLimits(TurnRule rule) -> askForLimits(job, task, rule);
    }
  }

  /** Returns whether a job would run if it were handled now. Changes nothing. */
  public boolean admits(Job job) {
    return admit(job, job.task()) instanceof AdmissionDecision.Run;
  }

  /** The first rule that applies decides. */
  private AdmissionDecision admit(Job job, TaskMessage task) {
    Instant now = clock.instant();
    if (job.hasExpired() || hasExpired(task)) {
      return new AdmissionDecision.End(Outcome.expired());
    }
    boolean isKnown = ChordMessage.is(task) || registry.knows(task);
    if ((job.isRevoked() || slots.revocations().isRevoked(task))
        && (isKnown || !job.awaitsUndo())) {
      return hasSteps(task)
          ? new AdmissionDecision.Undo()
          : new AdmissionDecision.End(Outcome.revoked());
    }
    if (task.eta() != null && now.isBefore(task.eta())) {
      return new AdmissionDecision.Defer(Duration.between(now, task.eta()));
    }
    if (!isKnown) {
      return new AdmissionDecision.End(registry.unknown(task));
    }
    if (job.isOfAnotherStore(task)) {
      String why =
          "only other applications saw this call of '%s'; give each application its own queues";
      return new AdmissionDecision.End(
          Outcome.unknownTask(why.formatted(ChunkMessage.called(task))));
    }
    if (isLostTooOften(job)) {
      return new AdmissionDecision.LostTooOften();
    }
    if (ChordMessage.is(task)) {
      return new AdmissionDecision.Chord();
    }
    TurnRule rule = registry.turnRule(task);
    return rule != null && lacksLimits(job, task, rule)
        ? new AdmissionDecision.NeedsLimits(rule)
        : new AdmissionDecision.Run();
  }

  private boolean hasExpired(TaskMessage task) {
    return task.expires() != null && !clock.instant().isBefore(task.expires());
  }

  private boolean hasSteps(TaskMessage task) {
    return registry.isDurable(task.task()) && StoreRuns.isStored(task);
  }

  private boolean isLostTooOften(Job job) {
    Job.Losses losses = job.losses();
    return !losses.areCounted() || losses.charged() >= suspects.maxLosses();
  }

  /** A key alone asks for fairness, which is not worth a detour. A pool's chunk goes back unrun. */
  private boolean lacksLimits(Job job, TaskMessage task, TurnRule rule) {
    return !rule.limits().isEmpty()
        && (ChunkMessage.isStored(task) || registry.apart(task) == null)
        && !job.turn().covers(rule.of(task.args(), task.kwargs()));
  }

  private void call(Job job, TaskMessage chord) {
    TaskMessage callback =
        job.callback(chord, (task, why) -> settle(job, task, Outcome.chordFailed(why), null));
    if (callback != null) {
      proceed(job, callback);
    }
  }

  private void defer(Job job, TaskMessage task, Duration pause) {
    signs.handled(job.queue());
    job.defer(task, pause);
  }

  /** A stored task goes back to its store, which did not know of them. A direct one goes there. */
  private void askForLimits(Job job, TaskMessage task, TurnRule rule) {
    DeclaredLimits limits = new DeclaredLimits(task, rule, registry.wire().payloads());
    String obstacle = limits.obstacle(job.task());
    if (obstacle != null) {
      settle(job, task, limits.refusal(obstacle), null);
    } else if (StoreRuns.repliesToStore(task)) {
      job.complete(task, TaskReport.of(TaskStatus.FAILURE, limits.demand(), null));
    } else {
      job.handOver(
          task,
          limits.headers(job.queue()),
          limits.waits().dueAt(clock.instant().plus(MAX_WAIT_FOR_LIMITS)),
          why -> settle(job, task, limits.refusal(why), null));
    }
  }

  // --- take its permits --------------------------------------------------------------------------

  /** A call of a batched task waits on a thread of its own, and only its batch takes a slot. */
  private void takePermits(Job job, TaskMessage task) {
    if (slots.batches().gathers(task)) {
      slots.batches().begin(() -> guarded(job, () -> takeQuota(job, task)));
    } else {
      BooleanSupplier isRevoked = () -> slots.revocations().isRevoked(task);
      inSlots(job, registry.slotsOf(task), isRevoked, () -> takeQuota(job, task));
    }
  }

  private void inSlots(Job job, int count, BooleanSupplier isRevoked, Runnable work) {
    if (!slots.hold(count, isRevoked, work)) {
      job.giveBack(GiveBack.UNBEGUN);
    }
  }

  private void takeQuota(Job job, TaskMessage task) {
    if (hasExpired(task)) { // while it waited for the slots of a heavy task
      settle(job, task, Outcome.expired(), null);
      return;
    }
    TaskRateLimit quota = registry.apart(task) == null ? registry.quota(task) : null;
    Duration wait = quota == null ? null : quota.begin();
    if (wait != null) {
      defer(job, task, TaskRateLimit.spread(wait));
      return;
    }
    try {
      claim(job, task, false);
    } finally {
      if (quota != null) {
        quota.end();
      }
    }
  }

  // --- claim it ----------------------------------------------------------------------------------

  private void claim(Job job, TaskMessage task, boolean isRevoked) {
    if (!job.mayBegin()) {
      return;
    }
    if (!isRevoked && !maxTasks.begin()) {
      job.giveBack(GiveBack.UNBEGUN);
      return;
    }
    TaskLogContext.put(task, job.queue());
    StepRun steps = job.openRun(task);
    if (steps == null || steps.isUnclaimed()) {
      run(job, task, steps);
      return;
    }
    Outcome refused = steps.claim();
    if (isRevoked && !(refused instanceof Outcome.NotStarted) && !steps.isUndoReplay()) {
      refused = Outcome.revoked();
    }
    if (refused != null) {
      settle(job, task, refused, null);
    } else if (!job.granted(steps)) {
      log.debug("task {} has gone back to its source", task.id());
    } else if (!isLostTooOften(job)) { // only the store knows which losses it forgives
      run(job, steps.counted(task), steps);
    } else if (steps.isUndoReplay()) {
      settle(job, task, Outcome.undoReplayFailed(TaskError.WORKER_LOST), null);
    } else {
      workerLost(job, steps.counted(asLastRun(job, task)));
    }
  }

  // --- run it ------------------------------------------------------------------------------------

  private void run(Job job, TaskMessage call, @Nullable StepRun steps) {
    Duration closedFor = closedLimits.remaining(job);
    if (closedFor != null) { // only now, because a burst of tasks waits for its claims together
      defer(job, call, closedFor);
      return;
    }
    try (WarrenTelemetry.Attempt span = reports.begin(job, call)) {
      TaskMessage task = span.trace(call);
      Instant startedAt = clock.instant();
      if (task.trackStarted() && (steps == null || steps.isUnclaimed())) {
        job.report(task, new TaskReport(TaskStatus.STARTED, null, null, startedAt));
      }
      events.started(job.queue(), task, job.waited(startedAt));
      ProgressReports progress =
          new ProgressReports(
              reached -> job.report(task, TaskReport.progress(reached, startedAt)), slots.timer());
      RunningTasks.Run run =
          new RunningTasks.Run(
              job,
              task,
              startedAt,
              ofTheCode -> {
                progress.close();
                Outcome ended = steps == null ? ofTheCode : steps.ended(ofTheCode);
                Outcome outcome = job.isFenced() ? Outcome.fenced() : ended;
                TaskReporter.ended(span, outcome);
                settle(
                    job, task, hasSteps(task) ? heldUnlessOnPurpose(outcome) : outcome, startedAt);
              });
      Slots.Listener listener =
          new Slots.Listener(
              progress,
              () -> arrival(job),
              cut ->
                  job.report(task, new TaskReport(TaskStatus.PROGRESS, cut.interim(), null, null)),
              run::end);
      job.begins(() -> slots.revocations().interrupt(task));
      running.begin(run);
      Outcome outcome;
      try {
        Supplier<@Nullable Outcome> attempt = () -> slots.attempt(task, listener);
        outcome = steps == null ? attempt.get() : StepLine.during(steps, attempt);
      } finally {
        job.ends();
        running.end(run);
      }
      if (outcome != null) {
        run.end(outcome);
      }
    }
  }

  private Batches.Arrival arrival(Job job) {
    boolean isLastAttempt = job.losses().charged() >= suspects.maxLosses() - 1;
    return new Batches.Arrival(job.bytes(), isLastAttempt, job.isDue() ? job.queue() : null);
  }

  /** A durable task fails only on purpose. Otherwise it waits for a repair. */
  private static Outcome heldUnlessOnPurpose(Outcome outcome) {
    return outcome instanceof Outcome.Unsuccessful it
            && (it instanceof Outcome.Failed || it instanceof Outcome.GaveUp)
            && it.failure().end() == null
        ? new Outcome.Failed(it.failure()).held()
        : outcome;
  }

  // --- decide, and tell its source ---------------------------------------------------------------

  /**
   * Does what follows an outcome. Never blocks.
   *
   * @param startedAt when the task began to run; null if it did not
   */
  public void settle(Job job, TaskMessage task, Outcome outcome, @Nullable Instant startedAt) {
    closedLimits.note(job, outcome);
    observer.settles(job, task, outcome);
    signs.settled(job.queue(), task.task(), outcome, startedAt);
    switch (outcome) {
      case Outcome.Succeeded _ -> complete(job, task, TaskStatus.SUCCESS, outcome, startedAt);
      case ChunkOutcome chunk -> completeChunk(job, task, chunk, startedAt);
      case Outcome.Failed failed -> fail(job, task, failed, startedAt);
      case Outcome.Expired _, Outcome.Revoked _ ->
          complete(job, task, TaskStatus.REVOKED, outcome, startedAt);
      case Outcome.Retry retry -> retry(job, task, retry, startedAt);
      case Outcome.GaveUp failed -> {
        failures.failed(task, failed.error());
        boolean isUndecodable = failed.error().type().equals(TaskError.NOT_DECODABLE);
        giveUp(
            job,
            task,
            isUndecodable ? "undecodable-payload" : "retries-exhausted",
            failed,
            startedAt,
            null);
      }
      case Outcome.UnknownTask unknown -> awaitOtherWorker(job, task, unknown);
      case Outcome.Lost lost -> childLost(job, task, lost);
      case Outcome.NotStarted why -> {
        log.atLevel(logLimit.tryAcquire(task.task()) ? Level.WARN : Level.DEBUG)
            .log(
                "task {} {} is deferred: {}", task.task(), task.id(), FailureLog.line(why.error()));
        job.giveBack(GiveBack.after(NOT_STARTED_PAUSE));
      }
      case Outcome.Abandoned _ -> {
        events.ended(job.queue(), task, outcome, startedAt);
        job.interrupted(task, TaskReport.of(TaskStatus.RETRY, outcome, startedAt));
      }
      case Outcome.Replaced(List<Signature> steps) -> {
        events.ended(job.queue(), task, outcome, startedAt);
        job.replace(task, steps);
      }
      case Outcome.Suspended _ -> {
        events.ended(job.queue(), task, outcome, startedAt);
        job.forget();
      }
      case Outcome.Batch _ -> throw new IllegalStateException("a batch ends call by call");
    }
  }

  private void complete(
      Job job, TaskMessage task, TaskStatus status, Outcome outcome, @Nullable Instant startedAt) {
    events.ended(job.queue(), task, outcome, startedAt);
    job.complete(task, TaskReport.of(status, outcome, startedAt));
  }

  private void fail(
      Job job, TaskMessage task, Outcome.Unsuccessful failed, @Nullable Instant startedAt) {
    failures.failed(task, failed.error());
    complete(job, task, TaskStatus.FAILURE, failed, startedAt);
  }

  /** The pool that has sent a chunk decides about its items. */
  private void completeChunk(
      Job job, TaskMessage task, ChunkOutcome chunk, @Nullable Instant startedAt) {
    failures.itemEnded(task, chunk);
    Outcome shown =
        chunk.next() instanceof Outcome.Failed failed ? failed : Outcome.succeeded(null);
    events.ended(job.queue(), task, shown, startedAt);
    List<ChunkReport> parts = chunk.reports();
    TaskReport last = new TaskReport(TaskStatus.SUCCESS, parts.getLast(), null, startedAt);
    if (parts.size() == 1) {
      job.complete(task, last);
    } else {
      job.complete(
          task, new TaskReport(TaskStatus.PROGRESS, parts.getFirst(), null, startedAt), last);
    }
  }

  private void retry(Job job, TaskMessage task, Outcome.Retry retry, @Nullable Instant startedAt) {
    Instant dueAt = clock.instant().plus(retry.after());
    if (RetryBudget.of(task.headers()) != null) { // J3
      failures.retriedByStore(task, retry, dueAt);
      events.ended(job.queue(), task, retry, startedAt);
      job.complete(task, TaskReport.of(TaskStatus.FAILURE, retry, startedAt).dueAt(dueAt));
      return;
    }
    TaskMessage next = task.retriedTimes(task.retries() + 1).notBefore(dueAt);
    if (retry.isSnooze()) {
      next = next.withHeader(RetryBudget.SNOOZES, RetryBudget.snoozes(task) + 1);
    }
    if (job.canRetry(next)) {
      failures.retried(task, retry, dueAt);
      events.ended(job.queue(), task, retry, startedAt);
      job.retry(task, next, TaskReport.of(TaskStatus.RETRY, retry, startedAt).dueAt(dueAt));
    } else {
      log.warn("task {} {} cannot run again: {}", task.task(), task.id(), DeadLetter.NO_ROOM);
      giveUp(job, task, DeadLetter.TOO_LARGE, new Outcome.GaveUp(retry.failure()), startedAt, null);
    }
  }

  /** Another worker may know the task, now or during a rolling deployment. */
  private void awaitOtherWorker(Job job, TaskMessage task, Outcome.UnknownTask unknown) {
    Instant now = clock.instant();
    Instant noted = job.unknownSince(); // may come from a header, which any sender can write
    Instant since = noted == null || noted.isAfter(now) ? now : noted;
    Duration age = Duration.between(since, now);
    String name = ChunkMessage.called(task);
    String why = FailureLog.line(unknown.error());
    if (age.compareTo(properties.unknownTaskTtl()) >= 0) {
      log.warn("task {} {} fails: {}", name, task.id(), why);
      complete(job, task, TaskStatus.FAILURE, unknown, null);
      return;
    }
    if (age.compareTo(UNKNOWN_QUIET) >= 0 && logLimit.tryAcquire("unknown " + name)) {
      log.warn("task {} {} waits for a worker that knows it: {}", name, task.id(), why);
    }
    Duration pause = Collections.min(List.of(age, MAX_UNKNOWN_PAUSE));
    job.deferUnknown(
        task, since, Collections.max(List.of(pause, MIN_UNKNOWN_PAUSE)), unknown.error());
  }

  private void childLost(Job job, TaskMessage task, Outcome.Lost lost) {
    int times = job.losses().charged() + 1;
    if (times >= properties.maxLostAttempts()) {
      afterLastLoss(job, task, "worker-lost", lost.forGood(times), lost.error().trace());
    } else {
      failures.lost(task, lost);
      events.redelivered(job.queue(), task.task(), "child-lost");
      job.giveBack(GiveBack.lost(lost.error().message()));
    }
  }

  private void workerLost(Job job, TaskMessage task) {
    signs.handled(job.queue());
    afterLastLoss(job, task, "worker-lost", Outcome.workerLost(job.losses().charged()), null);
  }

  /** The failure belongs to the attempt that was lost last. */
  private static TaskMessage asLastRun(Job job, TaskMessage task) {
    return task.withLostAttempts(Math.max(0, job.losses().all() - 1));
  }

  /** A store tries again if the caller has retries left, and holds a durable task. */
  private void afterLastLoss(
      Job job, TaskMessage task, String reason, Outcome.Failed failed, @Nullable String output) {
    if (failed.retried(RetryPolicy.NONE, new IllegalStateException("lost"), task)
        instanceof Outcome.Retry again) {
      retry(job, task, again, null);
    } else if (hasSteps(task)) {
      retry(job, task, failed.held(), null);
    } else {
      giveUp(job, task, reason, failed, null, output);
    }
  }

  /**
   * Ends a task that has failed for good.
   *
   * @param output the last output of its process. It may hold other callers' data, so only
   *     operators see it
   */
  private void giveUp(
      Job job,
      TaskMessage task,
      String reason,
      Outcome.Unsuccessful failed,
      @Nullable Instant startedAt,
      @Nullable String output) {
    events.ended(job.queue(), task, failed, startedAt);
    TaskReport last = TaskReport.of(TaskStatus.FAILURE, failed, startedAt);
    if (!task.wantsReply() || !StoreRuns.repliesToStore(task)) { // J3
      job.deadLetter(task, reason, last, output);
      return;
    }
    if (output != null) {
      log.warn("the last output of task {} {}:\n{}", task.task(), task.id(), output);
    }
    log.warn(
        "task {} {} fails for good: {}", task.task(), task.id(), FailureLog.line(failed.error()));
    job.complete(task, last);
  }

  /**
   * After a fault of the worker itself, a task gets one more try, so that it does not circulate.
   */
  public void guarded(Job job, Runnable work) {
    try {
      work.run();
    } catch (Throwable fault) {
      log.error("failed to handle a task", fault);
      String why = OneLine.of(fault.toString());
      try {
        if (job.losses().all() == 0) {
          job.giveBack(GiveBack.lost("its worker has failed to handle it: " + why));
        } else {
          Outcome.Failed failed = Outcome.failedAs(fault.getClass().getSimpleName(), why);
          afterLastLoss(job, job.task(), Decoded.Reason.CANNOT_BE_HANDLED.code(), failed, null);
        }
      } catch (Throwable again) {
        log.error("failed to settle a task; it counts as lost", again);
        job.held().abandon();
      }
    } finally {
      TaskLogContext.clear();
    }
  }

  /** Gives back the tasks that ignore their interrupt. The finished items of a chunk count. */
  public void abandonRunning() {
    slots.abandonChunks();
    running.all().toList().forEach(run -> run.end(Outcome.abandoned()));
  }

  public void observe(Observer test) {
    observer = test;
  }

  public Slots slots() {
    return slots;
  }

  public WorkerProperties properties() {
    return properties;
  }

  public TaskEvents events() {
    return events;
  }

  public StallSigns signs() {
    return signs;
  }

  public Suspects suspects() {
    return suspects;
  }

  public StoreRuns storeRuns() {
    return storeRuns;
  }

  public RunningTasks running() {
    return running;
  }

  /** Returns where sources note the jobs that they hold. */
  public UnsettledJobs unsettled() {
    return unsettled;
  }
}
