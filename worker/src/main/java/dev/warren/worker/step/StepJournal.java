package dev.warren.worker.step;

import dev.warren.WarrenException.EncodingException;
import dev.warren.logging.OncePerMinute;
import dev.warren.schedule.Hash;
import dev.warren.time.Deadline;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.RepairState;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepKeys;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Continue;
import dev.warren.wire.step.StepRequest.Decline;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Matches the calls of one run with the recorded steps. Thread-safe; blocks for the store. Its lock
 * also guards {@link StepHistory}, {@link StepRecorder}, {@link StepFailures}, {@link UndoCalls}
 * and {@link RunState}.
 *
 * <ul>
 *   <li>J1: only the task's own thread has an order. It must meet all steps that it has recorded
 *       before it begins a new one. A step in another thread is found by its name alone.
 *   <li>J2: once a call has unwound the run, or it is cancelled or stopped, no further step begins.
 *       Steps that run already are still recorded, unless the run is stopped or released.
 *   <li>J3: a failure is recorded before the code gets it.
 *   <li>J4: a wait, and the end of the run, come after the steps that run in other threads.
 *   <li>J5: a run whose task was cancelled before its claim passes the recorded steps, and records
 *       the undo calls behind them. It runs the code of no step. Each thread goes on until its own
 *       first new step, or a wait that was not over before the cancel. The finally blocks around
 *       that place still record their undo calls.
 * </ul>
 */
public final class StepJournal {
  private static final Duration WHILE_A_CODEC_IS_AWAY = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);
  private static final OncePerMinute WARNED = new OncePerMinute();
  private static final Logger log = LoggerFactory.getLogger(StepJournal.class);

  /**
   * A step that the run has asked for.
   *
   * @param name under which it is recorded
   * @param recorded null if it has to run
   */
  record Begun(String name, @Nullable StepRecord recorded) {}

  private final StepLine line;
  private final StepHost context;

  // all guarded by this
  private final StepHistory history = new StepHistory();
  private final RunState state;
  private final StepRecorder recorder;
  private final StepFailures failures;
  private final UndoCalls undoCalls;
  private final Set<String> running = new TreeSet<>();
  private String queue = "";
  private @Nullable StepKeys keys; // null unless a repair has left them
  private RepairState repair = RepairState.NONE;
  private @Nullable String lastInOrder; // the latest call of the task's own thread
  private @Nullable String endingWait; // the wait of the task's own thread that has ended the run
  private @Nullable Deadline afterInterrupt;

  public StepJournal(StepLine line, DurableRules rules, StepHost context) {
    this.line = line;
    this.context = context;
    this.state = new RunState(context);
    this.recorder = new StepRecorder(line, context, history, state);
    this.failures = new StepFailures(history, recorder, state, rules);
    this.undoCalls = new UndoCalls(history, recorder, state);
  }

  /** Reads all recorded steps. Holds a retry whose earlier task needed a choice. */
  public synchronized void load() {
    StepAnswer.Grant grant = recorder.load();
    queue = grant.queue();
    keys = grant.keys();
    repair = Objects.requireNonNullElse(grant.repairs(), RepairState.NONE);
    LaterSteps undecided = repair.undecided();
    if (undecided != null && !state.isUndoReplay() && !(line instanceof RehearsalLine)) {
      throw hold(undecided.choices());
    }
  }

  synchronized String queue() {
    return queue;
  }

  /** Stands for the task in the ids of its children and the keys of its steps. */
  public synchronized UUID scope() {
    return recorder.scope();
  }

  /** Returns the id of a child's next try. */
  synchronized UUID childId(String name) {
    return recorder.childId(name);
  }

  /**
   * Returns the idempotency key of a step, given its name and then its former names. Asks for a
   * choice if an undo call may have reversed what the step has done under that key.
   */
  synchronized UUID idempotencyKey(List<String> names) {
    if (keys != null && keys.isInDoubt(names)) {
      LaterSteps choice = LaterSteps.aboutKeyOf(names.get(0));
      recorder.recordDoubt(choice);
      throw hold(choice.choices());
    }
    return StepRecord.idempotencyKey(
        keys == null ? scope() : keys.scopeOf(names), names.get(names.size() - 1));
  }

  /** The latest that is known of a child. */
  synchronized StepRecord known(String name) {
    return Objects.requireNonNull(history.get(name));
  }

  /** What is known of the failed tries of a step. */
  synchronized FailedStep tried(String name) {
    return FailedStep.of(history.get(name));
  }

  /** Whether this run has recorded a new step. */
  public synchronized boolean hasAdvanced() {
    return recorder.hasAdvanced();
  }

  /**
   * Whether code outside steps only repeats what an earlier run has said, or runs because this one
   * unwinds.
   */
  public synchronized boolean isMuted() {
    return state.isUnwinding() || history.hasMissed();
  }

  synchronized boolean isUndoReplay() {
    return state.isUndoReplay();
  }

  /** Whether a child counts as running. The task's own cancel ends no wait (J5). */
  synchronized boolean isOpen(StepRecord child) {
    return child.endedAt() == null
        || (state.isUndoReplay() && child.wasRevoked() && !history.isBehind());
  }

  // --- see RunState ------------------------------------------------------------------------------

  synchronized void requireLive() {
    state.requireLive();
  }

  synchronized void requireNoUndoReplay() {
    state.requireNoUndoReplay();
  }

  synchronized void requireOwned() {
    state.requireOwned();
  }

  synchronized Unwinding release() {
    return state.release();
  }

  public synchronized Unwinding hold(String why) {
    return state.hold(why);
  }

  /**
   * Ends a run that cannot read a recorded value. It is tried again if a codec's service is away.
   */
  synchronized Unwinding unreadable(EncodingException why) {
    return Payloads.mayPass(why)
        ? state.backOff(WHILE_A_CODEC_IS_AWAY, why)
        : hold(String.valueOf(why.getMessage()));
  }

  public synchronized @Nullable Outcome outcome(Outcome.Failed failed) {
    return state.outcome(failed);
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
    if (state.isOwnThread() && history.hasMissedBefore(name)) {
      return false;
    }
    if (history.get(name) == null) {
      if (history.isBehind()) {
        return false;
      }
      begin(name, Kind.STEP);
      history.loosen(name); // the guard may be removed, or the version rolled back
      record(List.of(next(name, Kind.STEP, "true", recorder.now())));
    }
    history.ask(name);
    return true;
  }

  /** Asks for a step. Throws unless the run may go on with it. */
  synchronized Begun begin(String given, Kind kind) {
    requireLive();
    return ask(history.recordedAs(StepRecord.requireName("step", given)), kind, true);
  }

  /** Asks for the step that records which child has ended first. It runs no code. */
  synchronized Begun beginChoice(String given, Kind kind) {
    requireLive();
    return ask(history.recordedAs(StepRecord.requireName("step", given)), kind, false);
  }

  private Begun ask(String name, Kind kind, boolean endsUndoReplay) {
    StepRecord step = history.get(name);
    // A look at the stack is slow, and a recorded step that is not loose needs none.
    boolean isOrdered =
        (step != null && !history.isLoose(name)) ? state.isOwnThread() : state.isOrdered();
    if (!history.ask(name)) {
      throw hold(repeatedName(name));
    }
    lastInOrder = isOrdered ? name : lastInOrder;
    if (step != null && step.isFailedTryOfChild() && kind == Kind.CHILD && isUndoReplay()) {
      history.know(step.asChild());
      return new Begun(name, step);
    }
    if (step != null && step.kind() != Kind.ATTEMPT) {
      if (step.kind() != kind) {
        throw hold(
            "step '%s' is recorded as a %s, and is a %s now; give the new one another name, and declare the old one as dropped"
                .formatted(name, step.kind(), kind));
      }
      return new Begun(name, step);
    }
    // A stepOnce with a marker may have committed. Its result is in the application's database
    // then.
    if (endsUndoReplay && FailedStep.of(step).marker() == null) {
      requireNoUndoReplay();
    }
    requireRoomFor(name, step == null && isOrdered);
    if (!isOrdered) {
      history.loosen(name);
    }
    return new Begun(name, null);
  }

  private void requireRoomFor(String name, boolean checksOrder) {
    if (history.isFull()) {
      throw hold(
          "a task has at most %d steps, and '%s' is one more; use continueAs, or let children do parts of the work"
              .formatted(StepRecord.MOST, name));
    }
    StepRecord missed = checksOrder ? history.missed() : null;
    if (missed != null) {
      throw hold(
          "step '%s' is no longer asked for, and '%s' would begin in its place; declare the change with renamed, dropped or since. If an exception has led to that step, resume from an earlier one"
              .formatted(missed.name(), name));
    }
    if (line instanceof RehearsalLine rehearsal) {
      rehearsal.reachesItsEnd();
      throw release();
    }
  }

  static String repeatedName(String name) {
    return "two steps are named '%1$s'; give each its own name, in a loop as \"%1$s-\" + i"
        .formatted(name);
  }

  // --- undo calls --------------------------------------------------------------------------------

  /**
   * Records an undo call outside steps, unless it is recorded. Returns the name that it has.
   *
   * @param entry writes the call for that name
   */
  synchronized String undoOutside(String given, UnaryOperator<String> entry) {
    // If only another thread unwinds, this one may have joined it and caught the error.
    boolean isBehindItsStep =
        !state.isOwnThreadUnwinding() && lastInOrder != null && history.isDone(lastInOrder);
    // No later run gets to a finally block around the end of an undo replay.
    boolean isInLastFinally =
        state.isUndoReplay() && state.isOwnThreadUnwinding() && state.isOwnThread();
    if (state.isCutOff() || (state.isUnwinding() && !isBehindItsStep && !isInLastFinally)) {
      throw state.unwind();
    }
    String name = undoCalls.outerName(given, entry);
    if (name == null) {
      return given;
    }
    boolean isMisplaced = history.get(name) == null && !state.isOrdered();
    // A misplaced call is recorded too, because its step is done. A rehearsal must get to the hold.
    if (!(isMisplaced && line instanceof RehearsalLine)
        && ask(name, Kind.UNDO, false).recorded() == null) {
      record(List.of(next(name, Kind.UNDO, entry.apply(name), recorder.now())));
    }
    if (isMisplaced) {
      throw hold(
          "undoWith '%1$s' is outside a step, and not in the task's own thread; write c.step(name, () -> { …; c.undoWith(\"%1$s\", call); }), or call it after the join"
              .formatted(given));
    }
    return name;
  }

  /** See {@link UndoCalls#inside}. */
  synchronized void undoInside(
      String given, String step, boolean replaces, UnaryOperator<String> entry) {
    undoCalls.inside(given, step, replaces, entry);
  }

  // --- running a step ----------------------------------------------------------------------------

  /** Returns a new step. */
  synchronized StepRecord next(String name, Kind kind, @Nullable String value, Instant startedAt) {
    return recorder.next(name, kind, value, startedAt);
  }

  /** Stores steps. */
  synchronized void record(List<StepRecord> steps) {
    recorder.record(steps);
  }

  /** The code of a step begins. Call {@link #leave} when it is recorded, or has thrown. */
  synchronized void enter(String name) {
    requireLive();
    running.add(name);
  }

  synchronized void leave(String name) {
    running.remove(name);
    notifyAll();
  }

  /**
   * J4. An interrupt ends the wait. That of a cancel only bounds it, because no later run would
   * record the steps of other threads.
   */
  private void awaitRunningSteps() {
    Deadline interrupted = null;
    while (!running.isEmpty()
        && (interrupted == null || (context.isOnlyCancelled() && !interrupted.hasPassed()))) {
      try {
        wait(POLL.toMillis());
      } catch (InterruptedException e) {
        var _ = state.unwind();
        afterInterrupt = Objects.requireNonNullElse(afterInterrupt, Deadline.in(CANCEL_TIMEOUT));
        interrupted = afterInterrupt;
      }
    }
    if (interrupted != null) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Tells the store that the transaction of a step is about to commit, so that an undo waits for
   * it. Throws unless the store still wants this run.
   */
  synchronized void committing(String name, FailedStep tried, Instant startedAt) {
    var error = new TaskError(FailedStep.COMMITTING, "its transaction was about to commit", null);
    recorder.recordFailure(name, Kind.ATTEMPT, tried, error, startedAt);
    if (state.hasMetCancel()) {
      throw state.unwind();
    }
  }

  /** Notes a try that has thrown, for the task's page. */
  synchronized void threw(String name, TaskError error, Instant startedAt) {
    recorder.threw(name, error, startedAt);
  }

  /** Records that the last try of a step has thrown (J3). A step that was cut off runs again. */
  synchronized void failed(
      String name, FailedStep tried, TaskError error, Instant startedAt, Exception thrown) {
    boolean wasInterrupted = Thread.interrupted(); // it would end the request to the store
    try {
      if (!state.isCutOff()) {
        failures.thrown(recorder.recordFailure(name, Kind.STEP, tried, error, startedAt), thrown);
      } else if (!context.isStopped()) {
        FailedStep anew = new FailedStep(0, tried.marker(), null);
        recorder.recordFailure(name, Kind.ATTEMPT, anew, error, startedAt);
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Notes that the recorded failure of a step or a child is thrown. */
  synchronized void replayed(StepRecord step, Exception thrown) {
    failures.thrown(step, thrown);
  }

  /** Notes that a wait for these children is over. */
  synchronized void awaited(List<StepRecord> children) {
    children.stream().filter(child -> child.error() != null).forEach(failures::awaited);
  }

  /** Records the tries of a step, and unwinds the run until its next one is due. */
  synchronized Unwinding backOff(
      String name,
      FailedStep tried,
      TaskError error,
      Instant startedAt,
      Exception thrown,
      Duration wait) {
    recorder.recordFailure(name, Kind.ATTEMPT, tried, error, startedAt);
    return state.backOff(wait, thrown);
  }

  // --- waits -------------------------------------------------------------------------------------

  /**
   * Returns the step of a wait that is over at once. Any other wait unwinds the run.
   *
   * @param step null for a wait for children
   */
  synchronized StepRecord suspend(@Nullable StepRecord step, Condition condition) {
    List<StepRecord> steps = step == null ? List.of() : List.of(step);
    List<String> replaced = recorder.replaced(steps);
    return waited(steps, condition, remarks -> new Suspend(replaced, steps, condition, remarks));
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
    TaskError misfit = new TaskError("SignalDoesNotFit", Outcome.bounded(why), null);
    String hash = Hash.of(String.valueOf(ended.value())).hex();
    List<StepRecord> steps = List.of(ended.ended(places, misfit, recorder.now()));
    return waited(steps, condition, remarks -> new Decline(hash, steps, condition, remarks));
  }

  private StepRecord waited(
      List<StepRecord> steps, Condition condition, Function<Remarks, Change> request) {
    StepRecord over = recorder.whole(((Done) giveUp(steps, condition, request)).ended().getFirst());
    history.know(over);
    return over;
  }

  /** Unwinds the run, or holds the task if the call is refused. */
  synchronized Unwinding continueAs(String call) {
    List<StepRecord> entry = List.of(next("continueAs", Kind.CHILD, call, recorder.now()));
    return hold(((Refused) giveUp(entry, null, remarks -> new Continue(entry, remarks))).why());
  }

  private StepAnswer giveUp(
      List<StepRecord> steps, @Nullable Condition condition, Function<Remarks, Change> request) {
    requireLive();
    requireNoUndoReplay();
    if (condition == null || !Long.valueOf(0).equals(condition.millis())) {
      awaitRunningSteps();
    }
    requireLive();
    boolean isOrdered = state.isOrdered();
    // A rehearsal ends here, before the next new step would notice the gap.
    StepRecord skipped =
        line instanceof RehearsalLine && isOrdered ? history.missedBeforeOpenStep() : null;
    if (skipped != null) {
      throw hold(
          "step '%s' is no longer asked for before the task's wait; declare the change with renamed or dropped"
              .formatted(skipped.name()));
    }
    if (isOrdered && !(line instanceof RehearsalLine)) {
      endingWait = steps.isEmpty() ? "for children" : "'" + steps.get(0).name() + "'";
    }
    StepAnswer answer = recorder.change(steps, request);
    endingWait = null;
    requireLive();
    return answer;
  }

  /** Warns if the code goes on although a wait has unwound its run. */
  synchronized void swallowed() {
    if (endingWait != null && WARNED.tryAcquire(context.name())) {
      log.warn(
          "Durable task {}: its code goes on although the wait {} has ended the run. Unless that is a finally block, let catch (Throwable) and runCatching rethrow errors",
          context.id(),
          endingWait);
    }
  }

  // --- the end of the run ------------------------------------------------------------------------

  /**
   * Ends the run. No step begins afterwards.
   *
   * @param thrown what the method has thrown; null if it has returned
   * @return what the task throws; null if it returns
   */
  public synchronized @Nullable Throwable end(@Nullable Throwable thrown) {
    awaitRunningSteps();
    if (!running.isEmpty() && context.isOnlyCancelled()) {
      Thread.interrupted();
      recorder.warn(
          "the cancel has given up on steps in other threads, which are not recorded: " + running);
    }
    StepRecord missed = thrown == null && !state.isUnwinding() ? history.missed() : null;
    if (missed != null) {
      thrown =
          hold(
              "step '%s' is no longer asked for, and the task would return without it; declare the change with dropped"
                  .formatted(missed.name()));
    }
    boolean isUnwound = state.isUnwinding();
    Unwinding end = state.unwind();
    if (state.isUndoReplay()) {
      return Objects.requireNonNullElse(faultOfReplay(thrown), end);
    }
    if (isUnwound && !isUnwinding(thrown)) {
      swallowed();
    } else if (!isUnwound && thrown != null) {
      escaped(thrown);
    }
    Throwable cause = state.cause();
    return cause != null ? cause : thrown == null && isUnwound ? end : thrown;
  }

  private void escaped(Throwable thrown) {
    if (line instanceof RehearsalLine rehearsal) {
      if (failures.rehearsed(thrown, rehearsal.isFailing())) {
        rehearsal.reachesItsEnd();
      }
    } else if (!state.isCutOff()) {
      failures.escaped(thrown, repair);
    }
  }

  /** Returns why an undo replay has not reached its first unrecorded step; null if it has. */
  private @Nullable Throwable faultOfReplay(@Nullable Throwable thrown) {
    if (thrown != null && !isUnwinding(thrown) && !failures.isRecorded(thrown)) {
      return thrown;
    }
    return state.cause() == null && history.hasMissed()
        ? new CodeDoesNotFit("the replay has ended before a recorded step")
        : state.cause();
  }

  /** A future may have wrapped the error. */
  private static boolean isUnwinding(@Nullable Throwable thrown) {
    return thrown != null && Causes.of(thrown).stream().anyMatch(Unwinding.class::isInstance);
  }
}
