package dev.warren.worker.execute;

import dev.warren.Progress;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.schedule.Hash;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.step.CaughtFailures;
import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Verb;
import dev.warren.wire.step.UndoOwner;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of a run's steps to the store, and how the run ends. Thread-safe; blocks for the store.
 *
 * <ul>
 *   <li>J1: a step is known here only after the store has committed it.
 *   <li>J2: once a call has unwound the run, or its worker stops it, no further step begins. Steps
 *       that run already are still recorded, unless the run is stopped or released.
 *   <li>J3: a failure that the code has gone on from is recorded before whatever follows it.
 *   <li>J4: a wait, and the end of the run, come after the steps that run in other threads.
 *   <li>J5: a step that has held its task does not run behind the steps of its finally block. Only
 *       an error tells that block from a catch block, so a run first unwinds at that step. It holds
 *       the task if the code then asks for a recorded step. Otherwise the next run begins the step.
 *       A child's try block may begin after its start. So that run starts no child, and unwinds
 *       only where it awaits one of them, or cannot replay any further. A future wraps the error,
 *       so it would reach a catch block too: if a parallel job gets there first, the next run
 *       unwinds at the child's start instead.
 *   <li>J6: a run whose task was cancelled before its claim passes the recorded steps, and records
 *       the undo calls behind them. It runs the code of no step. Each thread goes on until its own
 *       first new step, or a wait that was not over before the cancel. An undo call ahead of a
 *       recorded step only warns, since that step may have undone the effect.
 *   <li>J7: after a change of the build, a new step in another thread waits until the replay has
 *       caught up. An earlier run got that far without this step, so a replay that stalls holds the
 *       task.
 *   <li>J8: a thread may record the undo call behind its step, even while another unwinds. A wait,
 *       and any end but a success, give it a moment for that.
 *   <li>J9: a resume counts for each child that was started before it. Only the code tells whether
 *       it handles a child's failure, so that failure leaves the method first. Another run then
 *       follows instead of a hold, and starts the child again.
 * </ul>
 */
final class StepJournal {
  /** The calls that undo a task travel in one message. */
  private static final int MOST_UNDO_BYTES = 512 * 1024;

  /** Earlier releases had no bound on the results of children. */
  private static final long MOST_LOADED_BYTES = 4L * StepRecord.MOST_BYTES_IN_ALL;

  /** The error type of a child's failed try whose probe must not be deferred (J5). */
  private static final String PROBE_AT_START = "Restarting";

  private static final int BYTES_AT_ONCE = 128 * 1024;
  private static final long BYTES_AROUND_A_STEP = 400;
  private static final Duration WHILE_A_CODEC_IS_AWAY = Duration.ofSeconds(10);
  private static final Duration REPLAY_POLL = Duration.ofMillis(20);

  /** A replay has stalled if it asks for no step for so long, while the task's thread waits. */
  private static final Duration REPLAY_IDLE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(20);

  /** J8. For threads that may have been joined, and be busy with other jobs of their pool. */
  private static final Duration JOINED_UNDO_TIMEOUT = Duration.ofMillis(100);

  private static final Duration UNDO_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration UNDO_REPLAY_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);
  private static final OncePerMinute WARNED = new OncePerMinute();
  private static final Logger log = LoggerFactory.getLogger(StepJournal.class);

  /** Unwinds a run. It is an error, so that {@code catch (Exception e)} lets it pass. */
  static final class Unwinding extends Error {
    private static final long serialVersionUID = 1L;

    Unwinding() {
      super(
          "this run of a durable task ends here; let this error leave the task",
          null,
          false,
          false);
    }
  }

  /**
   * A step that the run has asked for.
   *
   * @param name under which it is recorded
   * @param recorded null if it has to run
   * @param site null if it is recorded
   * @param followsInterrupt whether it may handle an interrupt that has come between two calls
   */
  record Begun(
      String name,
      @Nullable StepRecord recorded,
      @Nullable CallSite site,
      boolean followsInterrupt) {
    Begun(String name, StepRecord recorded) {
      this(name, recorded, null, false);
    }
  }

  /**
   * An exception of a step or a child that the code has got.
   *
   * @param place how many steps the run had asked for then
   * @param site null if an earlier run has recorded it
   * @param isAlone whether the task's own thread got it while no other step ran, so that the next
   *     step of any thread follows it
   */
  private record Failure(StepRecord step, int place, @Nullable CallSite site, boolean isAlone) {}

  private final StepLine line;
  private final UUID task;
  private final DurableRules rules;
  private final RunningTask context;
  private final Thread own = Thread.currentThread(); // the task's thread creates this

  // all guarded by this
  private final StepHistory history = new StepHistory();
  private final StepThreads threads = new StepThreads(history, own);
  private final StepPath path = new StepPath(history);
  private final UnownedUndos unowned = new UnownedUndos(history, path);
  private final ChildReads children = new ChildReads();
  private final CaughtChildren caughtChildren = new CaughtChildren();
  private final List<Failure> unrecorded = new ArrayList<>();
  private final IdentityHashMap<Throwable, Failure> failures = new IdentityHashMap<>();
  private final Set<String> loose = new HashSet<>(); // each of their records needs the mark
  private final Set<String> handlers = new HashSet<>(); // loose, and not yet sent, as is the next
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<String, FailedTries> failedTries = new LinkedHashMap<>(); // not yet sent
  private String queue = "";
  private @Nullable String lastEffect; // the last step or child of the task's own thread
  private UUID scope;
  private @Nullable StepKeys keys; // null unless an earlier task has left them
  private @Nullable Instant buildSince; // null if this build has recorded all steps
  private int lastStepAtResume; // J9
  private int running;
  private boolean hasHistory;
  private boolean hasAdvanced;
  private boolean isCancelled;
  private boolean isUndoReplay; // J6
  private boolean hasEnded;
  private @Nullable Deadline afterInterrupt;
  private boolean isUnwinding;
  private boolean isReleased;
  private @Nullable CallSite waitedAt;
  private @Nullable Progress sentProgress;
  private @Nullable StepRecord probed; // the failed try at which this run unwinds; see J5
  private @Nullable StepRecord deferredProbe; // the failed try at which it is about to unwind
  private @Nullable StepRecord abandonedProbe; // that try, if a parallel job has unwound first

  // How the run ends, if the task's own rules for retries do not say that.
  private @Nullable Throwable cause;
  private @Nullable EndNote note;
  private @Nullable Duration backOff;

  StepJournal(StepLine line, DurableRules rules, RunningTask context) {
    this.context = context;
    this.line = line;
    this.task = UUID.fromString(context.message().id());
    this.scope = task;
    this.rules = rules;
  }

  /** Reads all recorded steps. */
  synchronized void load() {
    StepAnswer page = ask(Verb.PAGE, List.of(), List.of(), null);
    StepAnswer.Grant grant = Objects.requireNonNull(page.grant());
    queue = grant.queue();
    scope = Objects.requireNonNullElse(grant.scope(), task);
    buildSince =
        line instanceof RehearsalLine rehearsal && !rehearsal.build().equals(grant.build())
            ? Instant.MAX
            : grant.buildSince();
    StepAnswer.Repair repair = Objects.requireNonNullElse(grant.repair(), StepAnswer.Repair.NONE);
    lastStepAtResume = repair.lastStepAtResume();
    keys = repair.keys();
    hasHistory = !page.steps().isEmpty();
    isUndoReplay = isCancelled;
    while (true) {
      history.load(
          page.steps().stream().map(this::whole).toList(),
          Objects.requireNonNullElse(page.loose(), List.of()));
      if (history.bytes() > MOST_LOADED_BYTES) {
        throw hold(
            "the steps of this task have more than %d bytes, and do not fit a worker"
                .formatted(MOST_LOADED_BYTES));
      }
      if (!page.hasMore()) {
        path.load(repair.order());
        return;
      }
      page =
          ask(
              Verb.PAGE,
              List.of(page.steps().get(page.steps().size() - 1).name()),
              List.of(),
              null);
    }
  }

  private StepRecord whole(StepRecord step) {
    return "".equals(step.value())
        ? step.with(StepLine.sliced(step.name(), names -> ask(Verb.SLICE, names, List.of(), null)))
        : step;
  }

  synchronized String queue() {
    return queue;
  }

  /** Stands for the task in the ids of its children and the keys of its steps. */
  synchronized UUID scope() {
    return scope;
  }

  /** Returns the idempotency key of a step, given its name and then its former names. */
  synchronized UUID idempotencyKey(List<String> names) {
    return StepRecord.idempotencyKey(
        keys == null ? scope : keys.scopeOf(names), names.get(names.size() - 1));
  }

  /** The latest that is known of a child. Unwinds the run if J5 has deferred its start. */
  synchronized StepRecord known(String name) {
    StepRecord child = history.get(name);
    if (child == null || child.kind() == Kind.ATTEMPT) {
      requireNoDeferredProbe();
    }
    return Objects.requireNonNull(child);
  }

  /** Returns whether a step is any try of a child that this run has started. */
  synchronized boolean isTryOf(String child, String step) {
    String first = history.tryOf(child).step();
    return step.equals(first) || ChildTry.of(step).step().equals(first);
  }

  /** What is known of the failed tries of a step. */
  synchronized FailedStep tried(String name) {
    return FailedStep.of(history.get(name));
  }

  /** Whether this run has recorded a new step. */
  synchronized boolean hasAdvanced() {
    return hasAdvanced;
  }

  /**
   * Whether code outside steps only repeats what an earlier run has said, or runs because this one
   * unwinds.
   */
  synchronized boolean isMuted() {
    return isUnwinding || history.hasMissed();
  }

  // --- ending the run ----------------------------------------------------------------------------

  /** Throws if the run must not go on. */
  synchronized void requireLive() {
    requireNotStopped();
    if (isUndoReplay ? (hasEnded || isReleased) : (isUnwinding || isCancelled)) {
      throw unwind();
    }
  }

  /** The interrupt of a stop leads into catch and finally blocks, which the next run skips. */
  private void requireNotStopped() {
    if (context.isStopped()) {
      throw unwind();
    }
  }

  /** Whether the run may have ended between a step and its undoWith. */
  synchronized boolean mayLackUndoCall() {
    return running > 0
        || children.isReading()
        || (!threads.hasStoppedInCall()
            && history.all().stream().anyMatch(StepRecord::mayHaveEffect))
        || history.hasMissed()
        || history.hasUnaskedLooseStep();
  }

  /** Whether the store has told this run of a cancel since its claim. */
  synchronized boolean hasMetCancel() {
    return isCancelled && !isUndoReplay;
  }

  /** The code awaits children. Throws if the run must not go on. */
  synchronized void beginAwait() {
    children.await();
    requireLive();
  }

  synchronized void readResult(StepRecord child) {
    children.read(child);
  }

  synchronized boolean isUndoReplay() {
    return isUndoReplay;
  }

  /** Whether a child counts as running. The task's own cancel ends no wait (J6). */
  synchronized boolean isOpen(StepRecord child) {
    return child.endedAt() == null || (isUndoReplay && child.wasRevoked() && !history.isBehind());
  }

  /** What a cancelled run has just done must be undone, too. */
  private void requireUndoRecordable(String name) {
    requireNotStopped();
    if (isUnwinding && !threads.continuesJob(CallSite.here(own))) {
      throw isUndoReplay && history.get(name) == null
          ? skipUndo(name, "it may belong to a step that has not run")
          : unwind();
    }
    if (hasEnded || isReleased) {
      if (history.get(name) == null && !(line instanceof RehearsalLine)) {
        log.warn(
            "Durable task {}: undoWith '{}' comes after the end of the run, and is not recorded. Join the task's threads before it waits or ends, or call undoWith inside the step",
            task,
            name);
      }
      throw unwind();
    }
  }

  private Unwinding skipUndo(String name, String why) {
    warnings.add(
        "the undo replay has not recorded undoWith '%s', because %s. If there is something left to undo, make that call yourself"
            .formatted(name, why));
    return unwind();
  }

  /** Throws if the run may begin nothing new (J6). */
  synchronized void requireNoUndoReplay() {
    if (isUndoReplay) {
      throw unwind();
    }
  }

  /** Throws if the run may record nothing more. */
  synchronized void requireOwned() {
    if (isReleased) {
      throw unwind();
    }
  }

  private Unwinding unwind() {
    threads.unwind(context.isAskedToEnd());
    isUnwinding = true;
    return new Unwinding();
  }

  private void requireNoDeferredProbe() {
    if (deferredProbe != null) {
      throw probe(deferredProbe);
    }
  }

  /** Unwinds the run to see whether a finally block follows a failed try (J5). */
  private Unwinding probe(StepRecord attempt) {
    if (!isUnwinding && CallSite.here(own).isLoose()) {
      abandonedProbe = attempt;
    } else if (!isUnwinding) {
      probed = attempt;
    }
    return unwind();
  }

  /** Ends a run that may record nothing more. */
  synchronized Unwinding release() {
    isReleased = true;
    return unwind();
  }

  /** Ends the run, and holds the task. The code cannot catch that and take another way. */
  synchronized Unwinding hold(String why) {
    if (note == null) {
      note = EndNote.HELD;
      cause = new CodeDoesNotFit(why);
    }
    return unwind();
  }

  /**
   * Ends a run that cannot read a recorded value. It is tried again if a codec's service is away.
   */
  synchronized Unwinding unreadable(EncodingException why) {
    if (!Payloads.mayPass(why)) {
      return hold(String.valueOf(why.getMessage()));
    }
    if (note == null && backOff == null) {
      backOff = WHILE_A_CODEC_IS_AWAY;
      cause = why;
    }
    return unwind();
  }

  private void warn(String why) {
    if (WARNED.tryAcquire(why)) {
      log.warn("Durable task {}: {}", task, why);
    }
  }

  // --- the order of steps ------------------------------------------------------------------------

  synchronized void renamed(String before, String now) {
    history.renamed(before, now);
  }

  synchronized void dropped(String name) {
    history.dropped(name);
  }

  /** A name, and then those that the step had in earlier versions. */
  synchronized List<String> names(String name) {
    return history.names(name);
  }

  /**
   * Records only the first "true". A call before that place, as in an earlier round of a loop, is
   * false in each run.
   */
  synchronized boolean since(String change) {
    requireLive();
    String name = StepRecord.requireName("change", StepRecord.SINCE + change);
    if (own.equals(Thread.currentThread()) && history.hasMissedBefore(name)) {
      return false;
    }
    if (history.get(name) == null) {
      if (history.isBehind()) {
        return false;
      }
      begin(name, Kind.STEP);
      loose.add(name); // the guard may be removed, or the version rolled back
      record(List.of(next(name, Kind.STEP, "true", line.wire().clock().now())));
    }
    history.ask(name);
    path.reach(new ChildTry(name, 1), false);
    return true;
  }

  /** Asks for a step. Throws unless the run may go on with it. */
  synchronized Begun begin(String given, Kind kind) {
    if (!isUnwinding) {
      children.pass(kind == Kind.UNDO);
    }
    return begin(given, kind, kind != Kind.UNDO);
  }

  private Begun begin(String given, Kind kind, boolean endsUndoReplay) {
    if (probed != null && asksForCleanUp(given, kind, probed)) {
      throw hold(
          "step '%s' would run after its clean-up '%s', which a finally block has run; fail the task and retry it from the earlier step that the clean-up has reversed, which repeats all later steps, or declare the clean-up as dropped"
              .formatted(probed.name(), given));
    }
    if (deferredProbe != null
        && kind != Kind.CHILD
        && asksForCleanUp(given, kind, deferredProbe)
        && !CallSite.here(own).isLoose()) {
      throw probe(deferredProbe);
    }
    if (kind == Kind.UNDO) {
      requireUndoRecordable(given);
    } else {
      requireLive();
    }
    String name = history.recordedAs(StepRecord.requireName("step", given), kind);
    ChildTry its = history.tryOf(name);
    if (!history.ask(name)) {
      throw repeatedName(name);
    }
    if (kind != Kind.UNDO && kind != Kind.SLEEP && own.equals(Thread.currentThread())) {
      lastEffect = name;
    }
    StepRecord step = kind == Kind.UNDO && history.isOrphan(name) ? null : history.get(name);
    if (step != null && step.kind() != Kind.ATTEMPT) {
      if (step.kind() != kind) {
        throw hold(
            "step '%s' is recorded as a %s, and is a %s now; give the new one another name, and declare the old one as dropped"
                .formatted(name, step.kind(), kind));
      }
      boolean isOwnThread = own.equals(Thread.currentThread());
      threads.begin(name, kind, isUndoReplay || !isOwnThread ? CallSite.here(own) : null);
      path.reach(its, isOwnThread && !(history.isLoose(name) && CallSite.here(own).isLoose()));
      return new Begun(name, step);
    }
    // A stepOnce with a marker may have committed. Its result is in the application's database
    // then.
    if (endsUndoReplay && FailedStep.of(step).marker() == null) {
      requireNoUndoReplay();
    }
    if (history.isFull()) {
      throw hold(
          "a task has at most %d steps, and '%s' is one more; use continueAs, or let children do parts of the work"
              .formatted(StepRecord.MOST, name));
    }
    CallSite site = CallSite.here(own);
    boolean followsInterrupt = context.isAskedToEnd() && !threads.hasStoppedInCall();
    threads.begin(name, kind, site);
    path.reach(its, !site.isLoose());
    StepRecord missed = step != null ? null : site.isLoose() ? awaitReplay(kind) : history.missed();
    if (kind == Kind.UNDO && isUndoReplay) {
      StepRecord instead = missed != null || site.isLoose() ? missed : history.attemptAhead();
      if (instead != null) {
        throw skipUndo(name, "step '%s' has begun in its place".formatted(instead.name()));
      }
    }
    if (missed != null) {
      throw hold(
          "step '%s' is no longer asked for, and '%s' would begin in its place; declare the change with renamed, dropped or since"
              .formatted(missed.name(), name));
    }
    if (deferredProbe == null && step != null && !site.isLoose() && history.mayHaveCleanUp(step)) {
      deferredProbe = step;
    }
    if (deferredProbe != null
        && kind == Kind.CHILD
        && !Objects.requireNonNull(deferredProbe.error()).type().equals(PROBE_AT_START)) {
      return new Begun(name, next(name, kind, null, line.wire().clock().now())); // never recorded
    }
    requireNoDeferredProbe();
    if (line instanceof RehearsalLine rehearsal) {
      rehearsal.reachesItsEnd();
      throw release();
    }
    if (site.isLoose()) {
      loose.add(name);
      history.loosen(name);
    }
    path.begin(name);
    goOn(site);
    return new Begun(name, null, site, followsInterrupt && !site.isLoose());
  }

  synchronized Unwinding repeatedName(String name) {
    ChildTry its = history.tryOf(name);
    return hold(
        "two steps are named '%s'; give each its own name, in a loop as \"%s-\" + i"
                .formatted(name, its.step())
            + (its.number() > 1
                ? ". A later try of child '%s' is named '%s'".formatted(its.step(), name)
                : ""));
  }

  private boolean asksForCleanUp(String name, Kind kind, StepRecord attempt) {
    return own.equals(Thread.currentThread())
        && history.isCleanUp(history.recordedAs(name, kind), attempt);
  }

  /** Asks for the step that records which child has ended first. It runs no code. */
  synchronized Begun beginChoice(String given, Kind kind) {
    children.await();
    return begin(given, kind, false);
  }

  /** Waits as J7 says. Returns the step that a stalled replay has not reached, or else null. */
  private @Nullable StepRecord awaitReplay(Kind kind) {
    Instant since = buildSince;
    if (since == null) {
      return null;
    }
    Deadline end = Deadline.in(REPLAY_TIMEOUT);
    Deadline idle = Deadline.in(REPLAY_IDLE_TIMEOUT);
    StepRecord missed = history.renameCandidate(kind, since);
    while (missed != null && !idle.hasPassed() && !end.hasPassed()) {
      int place = history.place();
      try {
        wait(REPLAY_POLL.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new Unwinding(); // only this job, which the task may have cancelled
      }
      if (isUnwinding) {
        throw unwind();
      }
      if (history.place() > place
          || (!own.equals(Thread.currentThread()) && own.getState() == Thread.State.RUNNABLE)) {
        idle = Deadline.in(REPLAY_IDLE_TIMEOUT);
      }
      missed = history.renameCandidate(kind, since);
    }
    if (missed != null && line instanceof RehearsalLine rehearsal) {
      rehearsal.stalled();
    }
    return missed;
  }

  /**
   * Asks for an undo in the code of a step. Later runs skip that code, and each try repeats it.
   *
   * @param replaces whether this try's call counts, because earlier tries were rolled back
   * @return the name under which the call is to be recorded; null if the recorded one stays
   */
  synchronized @Nullable String beginUndoInside(String given, UndoOwner owner, boolean replaces) {
    requireOwned();
    String name = history.recordedAs(StepRecord.requireName("step", given), Kind.UNDO);
    StepRecord step = history.get(name);
    if (step != null && step.kind() != Kind.UNDO) {
      throw hold("two steps are named '%s'; give each its own name".formatted(name));
    }
    boolean isFirstCall = history.ask(name);
    loose.add(name);
    path.begin(name);
    return step == null || replaces || (isFirstCall && history.isStale(step, owner)) ? name : null;
  }

  /** Returns the undo call of this name, unless it is the step's or the step may replace it. */
  synchronized @Nullable StepRecord undoOfAnotherStep(String given, String step) {
    StepRecord undo = undo(history.recordedAs(given, Kind.UNDO));
    if (undo == null) {
      return null;
    }
    UndoOwner caller = UndoOwner.of(step, scope);
    UndoOwner owner = UndoOwner.of(undo);
    if (owner == null ? unowned.isOfTry(undo, step, scope) : owner.step() == caller.step()) {
      return null;
    }
    boolean isOfFallback = owner == null && history.unaskedSuccessBefore(undo.number()) != null;
    return isOfFallback
            || unowned.isOfStepBefore(undo, step)
            || history.isAsked(undo.name())
            || !history.isStale(undo, caller)
        ? undo
        : null;
  }

  /** Returns the undo call of this name if it is from inside a step. */
  synchronized @Nullable StepRecord innerUndo(String given) {
    StepRecord undo = undo(history.recordedAs(given, Kind.UNDO));
    if (undo == null) {
      return null;
    }
    UndoOwner owner = UndoOwner.of(undo);
    boolean isInner =
        owner == null
            ? unowned.isOfPassedStep(undo) && !CallSite.here(own).isLoose()
            : !owner.equals(UndoOwner.ORPHAN);
    return isInner ? undo : null;
  }

  /**
   * Returns the step that a kept undo call was made behind, if a repair has run another in its
   * place; otherwise null.
   */
  synchronized @Nullable String bypassedStepOf(StepRecord undo) {
    StepRecord last = lastEffect == null ? null : history.get(lastEffect);
    return last == null
            || last.number() < undo.number()
            || !history.isLoose(undo.name())
            || line instanceof RehearsalLine
            || !own.equals(Thread.currentThread())
        ? null
        : history.unaskedSuccessBefore(undo.number());
  }

  synchronized List<String> succeededSteps() {
    return history.all().stream().filter(StepRecord::hasSucceeded).map(StepRecord::name).toList();
  }

  /** Returns the undo call that is recorded under a name. */
  synchronized @Nullable StepRecord undo(String name) {
    StepRecord step = history.get(name);
    return step != null && step.kind() == Kind.UNDO ? step : null;
  }

  synchronized boolean isUndoAsked(String given) {
    return history.isAsked(history.recordedAs(given, Kind.UNDO));
  }

  /** Asks for an undo call outside steps. Returns null if its name was free, and is taken now. */
  synchronized @Nullable Begun beginUndo(String given, boolean wasFree) {
    return wasFree && isUndoAsked(given) ? null : begin(given, Kind.UNDO);
  }

  synchronized boolean isRecorded(String name) {
    return history.get(name) != null;
  }

  /** Frees later runs from asking for a step that is about to be recorded. */
  synchronized void loosen(String name) {
    loose.add(name);
  }

  /** J3. */
  private void goOn(CallSite site) {
    recordCaught(failure -> failure.isAlone || site.follows(Objects.requireNonNull(failure.site)));
  }

  private void recordCaught(Predicate<Failure> isCaught) {
    List<Failure> caught = unrecorded.stream().filter(isCaught).toList();
    unrecorded.removeAll(caught);
    record(caught.stream().map(Failure::step).toList());
  }

  // --- recording ---------------------------------------------------------------------------------

  /** Returns a new step with the next number. */
  synchronized StepRecord next(String name, Kind kind, @Nullable String value, Instant startedAt) {
    int size = kind == Kind.CHILD ? 0 : StepRecord.bytes(value);
    if (size > 0
        && (history.bytes() + size > StepRecord.MOST_BYTES_IN_ALL
            || (kind == Kind.UNDO && history.undoBytes() + size > MOST_UNDO_BYTES))) {
      throw hold(
          "with '%s', the steps of this task have more than %d bytes, or its undo calls more than %d; keep the data elsewhere, and pass its address"
              .formatted(name, StepRecord.MOST_BYTES_IN_ALL, MOST_UNDO_BYTES));
    }
    UUID child = kind == Kind.CHILD ? StepRecord.childId(scope, name) : null;
    Instant endedAt = kind == Kind.STEP || kind == Kind.UNDO ? line.wire().clock().now() : null;
    return new StepRecord(name, history.nextNumber(), kind, value, null, child, startedAt, endedAt);
  }

  /** Stores steps. */
  synchronized void record(List<StepRecord> steps) {
    int from = 0;
    while (from < steps.size()) {
      int to = from + 1;
      long size = size(steps.get(from));
      while (to < steps.size() && size + size(steps.get(to)) <= BYTES_AT_ONCE) {
        size += size(steps.get(to++));
      }
      List<StepRecord> some = steps.subList(from, to);
      StepAnswer answer = ask(Verb.RECORD, replaced(some), some, null);
      if (answer.detail() != null) {
        throw hold(answer.detail());
      }
      some.forEach(step -> history.know(step.kind() == Kind.CHILD ? step.with(null) : step));
      answer.steps().forEach(history::know); // children that were refused
      from = to;
    }
  }

  private List<String> replaced(List<StepRecord> steps) {
    return steps.stream().map(StepRecord::name).filter(name -> history.get(name) != null).toList();
  }

  private static long size(StepRecord step) {
    TaskError error = step.error();
    return BYTES_AROUND_A_STEP
        + StepRecord.bytes(step.value())
        + StepRecord.bytes(error == null ? null : error.message());
  }

  /** The code of a step begins. Call {@link #leave} when it is recorded, or has thrown. */
  synchronized void enter(Begun step) {
    requireLive();
    if (step.followsInterrupt && context.isOnlyCancelled() && history.get(step.name) == null) {
      // J6 must know of this step, even if its result is never recorded.
      TaskError begun = new TaskError(TaskError.REVOKED, "it has begun after the cancel", null);
      Instant now = line.wire().clock().now();
      record(List.of(failure(step.name, Kind.ATTEMPT, tried(step.name), begun, now)));
    }
    running++;
  }

  synchronized void leave() {
    running--;
    notifyAll();
  }

  /** J4. */
  private void awaitRunningSteps() {
    awaitWhile(() -> running > 0, Deadline.NEVER);
  }

  /** J8. Returns false if it gives up. */
  private boolean awaitUndoCalls(Duration timeout) {
    return awaitWhile(
        () ->
            !isReleased
                && (threads.mayStillRecordUndo()
                    || (isUndoReplay && (running > 0 || history.hasUnaskedLooseStep()))),
        Deadline.in(timeout));
  }

  /**
   * Returns false if it gives up. An interrupt ends the wait. That of a cancel only bounds it,
   * because no later run would record the steps of other threads.
   */
  private boolean awaitWhile(BooleanSupplier isBusy, Deadline end) {
    Deadline interrupted = null;
    boolean busy = isBusy.getAsBoolean();
    while (busy
        && !end.hasPassed()
        && (interrupted == null || (context.isOnlyCancelled() && !interrupted.hasPassed()))) {
      try {
        wait(REPLAY_POLL.toMillis());
      } catch (InterruptedException e) {
        isUnwinding = true;
        afterInterrupt = Objects.requireNonNullElse(afterInterrupt, Deadline.in(CANCEL_TIMEOUT));
        interrupted = afterInterrupt;
      }
      busy = isBusy.getAsBoolean();
    }
    if (interrupted != null) {
      Thread.currentThread().interrupt();
    }
    return !busy;
  }

  /** Stores a warning with the task, unless another run follows anyway. */
  private void warnOfRunningJobs() {
    List<String> steps = threads.stepsOfRunningJobs();
    if (steps.isEmpty() || isReleased || context.isStopped() || line instanceof RehearsalLine) {
      return;
    }
    String why =
        "a run has ended while other threads were in or right behind their steps, such as '%s'. Their undo calls may be missing, so check these after a failure or a cancel"
            .formatted(String.join("', '", steps));
    log.warn("Durable task {}: {}", task, why);
    warnings.add(why);
    ask(Verb.RECORD, List.of(), List.of(), null);
  }

  /** J4 and J8, before a wait. */
  private void awaitOtherThreads() {
    boolean isUnjoined =
        running > 0 || (!awaitJobs(JOINED_UNDO_TIMEOUT) && threads.isAnyJobPastItsStep());
    if (isUnjoined && !awaitJobs(UNDO_TIMEOUT) && !isUnwinding) {
      warnOfRunningJobs();
    }
  }

  /** Returns false if it gives up. A job may begin its next step meanwhile. */
  private boolean awaitJobs(Duration timeout) {
    awaitRunningSteps();
    Deadline end = Deadline.in(timeout);
    while (threads.mayStillRecordUndo()) {
      if (isUnwinding || end.hasPassed()) {
        return false;
      }
      awaitUndoCalls(end.left());
      awaitRunningSteps();
    }
    return true;
  }

  /**
   * Tells the store that the transaction of a step is about to commit, so that an undo waits for
   * it. Throws unless the store still wants this run.
   */
  synchronized void committing(String name, FailedStep tried, Instant startedAt) {
    record(
        List.of(
            failure(
                name,
                Kind.ATTEMPT,
                tried,
                new TaskError(FailedStep.COMMITTING, "its transaction was about to commit", null),
                startedAt)));
    if (isCancelled) {
      throw unwind();
    }
  }

  private StepRecord failure(
      String name, Kind kind, FailedStep tried, TaskError error, Instant startedAt) {
    return new StepRecord(
        name,
        history.nextNumber(),
        kind,
        tried.text(),
        error,
        null,
        startedAt,
        line.wire().clock().now());
  }

  // --- waits -------------------------------------------------------------------------------------

  /**
   * Returns the step of a wait that is over at once. Any other wait unwinds the run.
   *
   * @param step null for a wait for children
   */
  synchronized StepRecord suspend(@Nullable StepRecord step, Condition condition) {
    List<StepRecord> steps = step == null ? List.of() : List.of(step);
    return waited(
        condition.racesSeveral() ? Verb.RACE : Verb.SUSPEND, replaced(steps), steps, condition);
  }

  /**
   * Sets the signal aside that has ended a wait, and waits on as {@link #suspend}. If the task has
   * gone on with that signal before, it is the code that has changed.
   */
  synchronized StepRecord decline(
      StepRecord ended, @Nullable String places, Condition condition, String why) {
    if (history.isBehind()) {
      throw hold(why);
    }
    StepRecord again =
        ended.ended(
            places,
            new TaskError("SignalDoesNotFit", Outcome.bounded(why), null),
            line.wire().clock().now());
    return waited(
        Verb.DECLINE,
        List.of(Hash.of(String.valueOf(ended.value())).hex()),
        List.of(again),
        condition);
  }

  private StepRecord waited(
      Verb verb, List<String> names, List<StepRecord> steps, Condition condition) {
    StepRecord over = whole(giveUp(verb, names, steps, condition).steps().get(0));
    history.know(over);
    return over;
  }

  /** Unwinds the run, or holds the task if the call is refused. */
  synchronized Unwinding continueAs(String call) {
    StepRecord entry =
        new StepRecord(
            "continueAs",
            history.nextNumber(),
            Kind.CHILD,
            call,
            null,
            null,
            line.wire().clock().now(),
            null);
    return hold(String.valueOf(giveUp(Verb.CONTINUE, List.of(), List.of(entry), null).detail()));
  }

  private StepAnswer giveUp(
      Verb verb, List<String> names, List<StepRecord> steps, @Nullable Condition condition) {
    requireLive();
    requireNoUndoReplay();
    requireNoDeferredProbe();
    if (condition == null || !Long.valueOf(0).equals(condition.millis())) {
      threads.beginWait();
      awaitOtherThreads();
      threads.endWait();
    }
    requireLive();
    CallSite site = CallSite.here(own);
    if (line instanceof RehearsalLine && !site.isLoose()) {
      // A rehearsal ends here, before the next new step would notice the gap.
      StepRecord skipped = history.missedBeforeOpenStep();
      if (skipped != null) {
        throw hold(
            "step '%s' is no longer asked for before the task's wait; declare the change with renamed or dropped"
                .formatted(skipped.name()));
      }
    }
    goOn(site);
    waitedAt = site;
    StepAnswer answer = ask(verb, names, steps, condition);
    waitedAt = null;
    requireLive();
    return answer;
  }

  // --- failures ----------------------------------------------------------------------------------

  /** Notes a try that has thrown, for the task's page. */
  synchronized void threw(String name, TaskError error, Instant startedAt) {
    Instant now = line.wire().clock().now();
    failedTries.merge(
        name,
        FailedTries.one(name, startedAt, now, error),
        (known, last) ->
            new FailedTries(name, known.count() + 1, known.since(), now, last.error()));
  }

  /** Notes that the last try of a step has thrown. */
  synchronized void failed(
      Begun step, FailedStep tried, TaskError error, Instant startedAt, Exception thrown) {
    Failure failure =
        new Failure(
            failure(step.name, Kind.STEP, tried, error, startedAt),
            history.place(),
            step.site,
            running == 1 && !Objects.requireNonNull(step.site).isLoose());
    if (context.isAskedToEnd()) {
      threads.unwind(step.followsInterrupt);
    } else {
      threads.failed(step.name);
    }
    unrecorded.add(failure);
    failures.put(thrown, failure);
  }

  /** Notes that the recorded failure of a step or a child is thrown. */
  synchronized void replayed(StepRecord step, Exception thrown) {
    requireNoDeferredProbe();
    failures.put(thrown, new Failure(step, history.place(), null, false));
    if (step.kind() == Kind.CHILD && !isCancelled && !(line instanceof RehearsalLine)) {
      caughtChildren.thrown(step);
    }
  }

  /** Records the tries of a step, and unwinds the run until its next one is due. */
  synchronized Unwinding backOff(
      String name, FailedStep tried, TaskError error, Exception thrown, Duration wait) {
    record(List.of(failure(name, Kind.ATTEMPT, tried, error, line.wire().clock().now())));
    if (note == null && (backOff == null || wait.compareTo(backOff) > 0)) {
      backOff = wait;
      cause = thrown;
    }
    return unwind();
  }

  /**
   * Ends the run. No step begins afterwards.
   *
   * @param thrown what the method has thrown; null if it has returned
   * @return what the task throws; null if it returns
   */
  synchronized @Nullable Throwable end(@Nullable Throwable thrown) {
    awaitRunningSteps();
    if (deferredProbe != null && !isUnwinding) {
      thrown = probe(deferredProbe);
    }
    StepRecord missed = thrown == null && !isUnwinding ? history.missed() : null;
    if (missed != null) {
      thrown =
          hold(
              "step '%s' is no longer asked for, and the task would return without it; declare the change with dropped"
                  .formatted(missed.name()));
    }
    boolean isUnwound = isUnwinding;
    if (!isUnwound && thrown == null) {
      children.pass(false);
    }
    isUnwinding = true;
    if (isUndoReplay) {
      thrown = endUndoReplay(thrown);
    } else if ((isUnwound || thrown != null) && (!awaitUndoCalls(UNDO_TIMEOUT) || running > 0)) {
      warnOfRunningJobs();
    }
    if (context.isGivenUp() && !isReleased) {
      recordCaught(failure -> threads.hasFailed(failure.step.name())); // so that a replay passes it
    }
    if (isCancelled && !isReleased && (children.hasUnsent() || !warnings.isEmpty())) {
      ask(Verb.RECORD, List.of(), List.of(), null);
    }
    hasEnded = true;
    if (!isUnwound) {
      if (thrown != null) {
        escaped(thrown);
      }
      if ((thrown != null && caughtChildren.hasUnsent())
          || (!(line instanceof RehearsalLine) && path.hasUnsent())) {
        ask(Verb.RECORD, List.of(), List.of(), null);
      }
      return cause != null ? cause : thrown;
    }
    if (probed != null && note == null && !isReleased) {
      // The try gets a number behind the steps of the catch block, so no run unwinds at it again.
      thrown =
          backOff(
              probed.name(),
              FailedStep.of(probed),
              Objects.requireNonNull(probed.error()),
              Snooze.of(Duration.ZERO),
              Duration.ZERO);
    }
    if (abandonedProbe != null && note == null && !isReleased) {
      String message = Objects.requireNonNull(abandonedProbe.error()).message();
      TaskError mark = new TaskError(PROBE_AT_START, message, null);
      record(
          List.of(abandonedProbe.ended(abandonedProbe.value(), mark, line.wire().clock().now())));
      requestNextRun();
    }
    if (waitedAt != null
        && (thrown == null || Causes.of(thrown).stream().noneMatch(Unwinding.class::isInstance))) {
      swallowed();
    }
    if (backOff != null
        && note == null
        && !isReleased) { // else these steps would get their tries anew
      record(
          unrecorded.stream()
              .map(failure -> attempt(failure.step, FailedStep.of(failure.step).tries()))
              .toList());
    }
    return cause != null ? cause : thrown != null ? thrown : new Unwinding();
  }

  /** A future may have wrapped the error that ends a complete replay. */
  private @Nullable Throwable endUndoReplay(@Nullable Throwable thrown) {
    boolean isComplete = awaitUndoCalls(UNDO_REPLAY_TIMEOUT);
    if (thrown != null && Causes.of(thrown).stream().noneMatch(Unwinding.class::isInstance)) {
      return thrown;
    }
    if (history.hasMissed()) {
      return new CodeDoesNotFit("the replay has ended before a recorded step");
    }
    return isComplete ? null : new TimeoutException("a thread has not got past its steps");
  }

  /** Warns if the code goes on although a wait has unwound its run. */
  synchronized void swallowed() {
    if (waitedAt != null && !waitedAt.isLoose() && !(line instanceof RehearsalLine)) {
      warn(
          "its code goes on although the wait at %s has ended the run. Unless that is a finally block, let catch (Throwable) and runCatching rethrow errors"
              .formatted(waitedAt.line()));
    }
  }

  /** Decides what an exception means, and records that the steps which have caused it run again. */
  private void escaped(Throwable thrown) {
    List<Throwable> causes = Causes.of(thrown);
    List<Failure> out =
        causes.stream()
            .flatMap(one -> Stream.concat(Stream.of(one), Stream.of(one.getSuppressed())))
            .map(failures::get)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    Failure direct = failures.get(DurableRules.unwrapped(thrown));
    boolean isChanged = history.missed() != null;
    if (causes.stream().anyMatch(LinkageError.class::isInstance)
        || (thrown instanceof TaskArgumentException && hasHistory)) {
      note = EndNote.HELD;
    } else if (rules.isFinal(thrown)
        || (direct != null && direct.step.kind() == Kind.CHILD && rules.isFinal(direct.step))) {
      note = EndNote.FINAL;
    } else if (!out.isEmpty()) {
      note = EndNote.HELD; // it has had its tries
    }
    boolean isOwnFailure =
        out.isEmpty()
            && !context.isAskedToEnd()
            && !(thrown instanceof Snooze || thrown instanceof RetryLater);
    out.forEach(one -> caughtChildren.escaped(one.step, history.firstEffectSince(one.place)));
    if (isOwnFailure) {
      caughtChildren.threwOwnException();
    }
    if (line instanceof RehearsalLine rehearsal) {
      boolean restartsChild =
          note == null && rehearsal.isFailing() && !lastFailedChildren().isEmpty();
      if (!isChanged && (!out.isEmpty() || rules.isFinal(thrown) || restartsChild)) {
        rehearsal.reachesItsEnd();
      } // any build would end so
    } else if (!out.isEmpty()
        && !(isChanged && out.stream().anyMatch(failure -> failure.site == null))) {
      // Else earlier code has gone on from that failure, and the step must not run again.
      runAgain(out);
    } else if (isOwnFailure && !isChanged) {
      restartLastFailedChildren();
    }
  }

  /** J9, for code that still throws its own exception right behind the failures of children. */
  private void restartLastFailedChildren() {
    List<Failure> last =
        lastFailedChildren().stream().filter(failure -> isCoveredByResume(failure.step)).toList();
    if (note == null && !last.isEmpty()) {
      note = EndNote.HELD;
      runAgain(last);
      return;
    }
    failures.values().stream()
        .filter(failure -> failure.step.kind() == Kind.CHILD)
        .min(Comparator.comparingInt(Failure::place))
        .ifPresent(
            failure ->
                warnOfHandler(
                    failure,
                    CaughtFailures.PLAIN_RETRY_WARNING
                        + ", because the task's own exception may stand for it. A resume does so only if it is that exception's cause. If that child has had a fallback, retry from a later step"));
  }

  /** Only the operator knows what a handler has done, so this holds nothing. */
  private void warnOfHandler(Failure failure, String advice) {
    String handler = path.lastEffectSince(failure.place);
    if (handler != null) {
      warnings.add(
          "step '%s' has run after the failure of '%s', %s. If an earlier step has been reversed since, as by an unlock or a refund, fail the task and retry it from that earlier step. For a refund, use undoWith"
              .formatted(handler, failure.step.name(), advice));
    }
  }

  /** Returns the failures of children that may run again, and that no step has followed. */
  private List<Failure> lastFailedChildren() {
    return failures.values().stream()
        .filter(failure -> failure.place == history.place() && failure.step.kind() == Kind.CHILD)
        .filter(failure -> !failure.step.wasRevoked() && !rules.isFinal(failure.step))
        .toList();
  }

  private void runAgain(List<Failure> out) {
    Map<String, StepRecord> again = new LinkedHashMap<>();
    for (Failure failure : out) {
      if (failure.step.kind() != Kind.CHILD) {
        again.put(failure.step.name(), attempt(failure.step, 0));
      } else if (note == EndNote.HELD && !again.containsKey(nextTryName(failure.step))) {
        failedBeside(failure.step).forEach(child -> again.put(child.name(), child));
      }
    }
    unrecorded.stream()
        .filter(failure -> Objects.requireNonNull(failure.site).isLoose())
        .forEach(failure -> again.putIfAbsent(failure.step.name(), attempt(failure.step, 0)));
    int place = out.stream().mapToInt(Failure::place).min().orElseThrow();
    if ((note == EndNote.HELD && !again.isEmpty())
        || (out.get(0).step.kind() == Kind.CHILD && !isCancelled)) {
      warnOfHandler(out.get(0), "which a resume or a retry may run again");
    }
    // What has handled the failure is not asked for once the step succeeds.
    for (String name : history.askedSince(place)) {
      history.tryOf(name).namesSoFar().forEach(handlers::add);
    }
    loose.addAll(handlers);
    record(List.copyOf(again.values()));
    if (!isCancelled
        && !again.isEmpty()
        && !history.hasAskedBehind(lastStepAtResume, place) // a handler, such as a refund
        && again.values().stream()
            .allMatch(
                next ->
                    next.value() == null // else it is a step's attempt
                        && isCoveredByResume(
                            history.get(ChildTry.of(next.name()).previous().name())))) {
      note = null;
      requestNextRun();
    }
  }

  /** Lets another run follow at once, unless a step backs off. */
  private void requestNextRun() {
    if (backOff == null) {
      backOff = Duration.ZERO;
      cause = Snooze.of(Duration.ZERO);
    }
  }

  /** Returns whether J9 allows a child's next try. A cancelled child needs a resume of its own. */
  private boolean isCoveredByResume(@Nullable StepRecord failed) {
    return failed != null
        && failed.kind() == Kind.CHILD
        && failed.number() <= lastStepAtResume
        && !failed.wasRevoked();
  }

  private static StepRecord attempt(StepRecord failed, int tries) {
    return new StepRecord(
        failed.name(),
        failed.number(),
        Kind.ATTEMPT,
        new FailedStep(tries, FailedStep.of(failed).marker(), null).text(),
        failed.error(),
        null,
        failed.startedAt(),
        failed.endedAt());
  }

  /** The places of the next tries of a failed child, and of those of its group. */
  private List<StepRecord> failedBeside(StepRecord child) {
    String group = child.group();
    return List.copyOf(history.all()).stream()
        .filter(
            step ->
                step.kind() == Kind.CHILD
                    && history.isAsked(step.name())
                    && (step.name().equals(child.name())
                        || (group.endsWith("[") && step.name().startsWith(group))))
        .filter(
            step ->
                step.error() != null
                    && !step.error().type().equals(StepRecord.TOO_LARGE)
                    && !rules.isFinal(step))
        .filter(step -> StepRecord.isName(nextTryName(step)) && !history.isAsked(nextTryName(step)))
        .map(
            step ->
                step.nextTry(nextTryName(step), history.nextNumber(), line.wire().clock().now()))
        .toList();
  }

  private String nextTryName(StepRecord child) {
    return history.tryOf(child.name()).next().name();
  }

  /**
   * Returns what becomes of a run that has failed; null if the task's own rules for retries say
   * that.
   */
  synchronized @Nullable Outcome outcome(Outcome failed) {
    if (note != null) {
      return note == EndNote.HELD ? failed.held() : failed.onPurpose();
    }
    return backOff == null ? null : failed.after(backOff, cause);
  }

  private StepAnswer ask(
      Verb verb, List<String> names, List<StepRecord> steps, @Nullable Condition condition) {
    requireOwned();
    Set<String> sent = steps.stream().map(StepRecord::name).collect(Collectors.toSet());
    List<String> marked =
        steps.isEmpty()
            ? List.of()
            : Stream.concat(sent.stream().filter(loose::contains), handlers.stream())
                .distinct()
                .toList();
    List<FailedTries> tries =
        failedTries.values().stream().filter(one -> sent.contains(one.step())).toList();
    Progress latest = context.latestProgress();
    Progress news =
        verb == Verb.PAGE || verb == Verb.SLICE || Objects.equals(latest, sentProgress)
            ? null
            : latest;
    String passed = verb == Verb.SLICE ? null : children.takeUnsent();
    String caught = verb == Verb.SLICE ? null : caughtChildren.takeUnsent(history);
    path.add(steps);
    String order = verb == Verb.SLICE ? null : path.takeUnsent();
    StepRequest request =
        new StepRequest(
            verb,
            task,
            task,
            null,
            names,
            steps,
            condition,
            marked.isEmpty()
                    && warnings.isEmpty()
                    && news == null
                    && tries.isEmpty()
                    && passed == null
                    && caught == null
                    && order == null
                ? null
                : new StepRequest.Remarks(
                    marked, List.copyOf(warnings), news, tries, passed, caught, order),
            null);
    StepAnswer answer = line.ask(request);
    if (answer.verdict() == Verdict.CANCELLED) {
      isCancelled = true;
    } else if (answer.verdict() != Verdict.GO_ON) {
      throw release();
    }
    hasAdvanced |= request.advances();
    warnings.clear();
    failedTries.keySet().removeAll(sent);
    sentProgress = news == null ? sentProgress : news;
    marked.forEach(handlers::remove);
    return answer;
  }
}
