package dev.warren.worker.step;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Ended;
import dev.warren.wire.step.StepAnswer.Grant;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.StepAnswer.Slice;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a claimed task, as its worker sees it. Thread-safe.
 *
 * <ul>
 *   <li>D1: the task's code runs only after the store has granted the claim. A task that needs none
 *       claims before it stores its first value or chunk.
 *   <li>D2: once the store has released the run, or has not answered, nothing more is asked. That
 *       decides the outcome, whatever the code then returns or throws.
 *   <li>D3: the code begins only on a fresh claim. A process may stand still between the grant and
 *       the begin, while others run the task and its successors.
 * </ul>
 */
public final class StepRun implements StepLine {
  /** No cancel interrupts an undo replay, so it needs a bound of its own. */
  private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(StepRun.class);

  private final UUID task;
  private final UUID run;
  private final WireFormat wire;
  private final WarrenTelemetry telemetry;
  private final Function<RunRequest, StepAnswer> store;
  private final Runnable progressed;
  private final AtomicReference<@Nullable Ended> last = new AtomicReference<>(); // D2
  private volatile StepAnswer claimed = new Released();
  private volatile @Nullable RunClaim firstClaim; // set before the run
  private volatile boolean isCancelled;
  private volatile boolean hasAdvanced;
  private volatile boolean isDurable;
  private volatile boolean hasSentSteps;
  private volatile BooleanSupplier isFresh = () -> true; // D3; set before the run
  private @Nullable Supplier<RunClaim> lateClaim; // guarded by this; null once it is sent

  /**
   * Creates a run that has not claimed.
   *
   * @param store blocks until it has an answer, or gives up
   * @param progressed runs after each new step
   */
  public StepRun(
      UUID task,
      UUID run,
      WireFormat wire,
      WarrenTelemetry telemetry,
      Function<RunRequest, StepAnswer> store,
      Runnable progressed) {
    this.task = task;
    this.run = run;
    this.wire = wire;
    this.telemetry = telemetry;
    this.store = store;
    this.progressed = progressed;
  }

  /** Sets what {@link #claim} sends before the run begins. Returns this. */
  public StepRun claimingFirst(RunClaim claim) {
    firstClaim = claim;
    return this;
  }

  /** Asks for the task. Returns null if the run may begin, and otherwise its outcome. */
  public @Nullable Outcome claim() {
    RunClaim claim = Objects.requireNonNull(firstClaim);
    isDurable = claim.attempt() == null;
    claimed = send(claim);
    if (isUndoReplay()) { // code that is no longer durable would repeat its effects in a replay
      return isDurable ? null : Outcome.revoked();
    }
    return claimed.goesOn() ? null : ended(Outcome.revoked());
  }

  @Override
  public boolean isUndoReplay() {
    return claimed.isCancelled() && hadSteps();
  }

  private boolean hadSteps() {
    return claimed instanceof Granted(_, Page page) && !page.steps().isEmpty();
  }

  /** Returns whether an undo replay must follow if this run of a cancelled task is cut off. */
  private boolean needsUndoReplay() {
    return isDurable && (hasSentSteps || hadSteps());
  }

  /** Returns the outcome after a cancel has killed the run's process. */
  public Outcome killedByCancel() {
    return needsUndoReplay() ? Outcome.beforeUndoReplay() : Outcome.terminated();
  }

  /** Sets what tells whether the claim is still fresh (D3). Returns this. */
  public StepRun beginningIf(BooleanSupplier check) {
    isFresh = check;
    return this;
  }

  @Override
  public boolean mayBegin() {
    return isFresh.getAsBoolean();
  }

  /** Asks the store whether the task is still this run's. Silence ends the run (D2). */
  public boolean confirm() {
    if (isUnclaimed()) {
      claimNow();
    } else {
      send(askingForVerdict());
    }
    return last.get() == null;
  }

  /** Gives the run up, because the task's message has gone back to the broker. */
  public void release() {
    last.compareAndSet(null, new Released());
  }

  /** Lets the run begin without a claim. Returns this. */
  public synchronized StepRun claimingLater(Supplier<RunClaim> claim) {
    lateClaim = claim;
    return this;
  }

  /**
   * Returns whether the store has given this run up since it was last asked. The run then records
   * nothing more. Silence changes nothing, unlike D2.
   */
  public boolean isSuperseded(Function<RunRequest, StepAnswer> asking) {
    if (last.get() != null) {
      return false;
    }
    StepAnswer answer = asking.apply(new RunRequest(task, run, askingForVerdict()));
    return answer instanceof Released end && last.compareAndSet(null, end);
  }

  /** The page after the last name is empty, and has the verdict. */
  private synchronized StepRequest askingForVerdict() {
    return lateClaim == null ? new ReadPage("\uffff") : lateClaim.get();
  }

  /** Returns whether the run may begin, or has begun, without a claim. */
  public synchronized boolean isUnclaimed() {
    return lateClaim != null;
  }

  private synchronized void claimNow() {
    Supplier<RunClaim> claim = lateClaim;
    lateClaim = null;
    if (claim != null && last.get() == null) {
      claimed = send(claim.get());
    }
  }

  /** What the store has said to a claim that it has granted. */
  public Grant grant() {
    return ((Granted) claimed).grant();
  }

  /**
   * Returns a durable task with the store's counts. A wait is no attempt, and the store holds each
   * retry.
   */
  public TaskMessage counted(TaskMessage message) {
    if (!isDurable) {
      return message;
    }
    Grant grant = grant();
    TaskMessage counted =
        message
            .withHeader(
                RetryBudget.HEADER, new RetryBudget(grant.retries(), grant.maxRetries()).text())
            .retriedTimes(Math.max(0, grant.attempt() - 1 - message.lostAttempts()));
    if (!isUndoReplay()) {
      return counted;
    }
    log.info(
        "task {} is cancelled; replaying it to record its undo calls, with a time limit of {} s",
        task,
        REPLAY_TIMEOUT.toSeconds());
    return counted.limitedTo(REPLAY_TIMEOUT);
  }

  @Override
  public StepAnswer ask(StepRequest request) {
    if (request instanceof ReadSlice && isUnclaimed()) {
      return new Slice(false, "", false); // the message of a task with steps asks for a claim
    }
    claimNow();
    return switch (request) {
      case ReadPage page when page.equals(ReadPage.FIRST) -> claimed;
      case Commit _ -> send(askingForVerdict());
      case Change change -> change(change);
      default -> send(request);
    };
  }

  private StepAnswer change(Change request) {
    if (request instanceof RecordSteps || !request.steps().isEmpty()) {
      hasSentSteps = true; // also by a wait, which may be over at once
    }
    StepAnswer answer = send(request);
    if ((isUndoReplay() ? answer.isCancelled() : answer.goesOn()) && request.advances()) {
      hasAdvanced = true;
      progressed.run();
    }
    return answer;
  }

  private StepAnswer send(StepRequest request) {
    StepAnswer end = last.get();
    StepAnswer answer = end == null ? store.apply(new RunRequest(task, run, request)) : end;
    if (answer.isCancelled()) {
      isCancelled = true;
    } else if (answer instanceof Ended ended) {
      last.compareAndSet(null, ended);
    }
    return answer;
  }

  /** Whether this run has recorded a new step. */
  public boolean hasAdvanced() {
    return hasAdvanced;
  }

  @Override
  public WarrenTelemetry telemetry() {
    return telemetry;
  }

  @Override
  public WireFormat wire() {
    return wire;
  }

  /** The store warns of a replay that has failed. */
  private Outcome afterUndoReplay(Outcome replay) {
    if (hasAdvanced && replay.hasTimeLimitError()) {
      return Outcome.beforeUndoReplay(); // the limit on a task's steps bounds the number of replays
    }
    TaskError error = replay.error();
    return error == null || error.type().equals(Unwinding.class.getSimpleName())
        ? Outcome.terminated()
        : Outcome.undoReplayFailed(error.type());
  }

  /** Ends this run, and returns the outcome that counts. */
  public Outcome ended(Outcome ofTheCode) {
    Ended end = last.getAndSet(new Released());
    if (end == null && isUndoReplay()) {
      return switch (ofTheCode) {
        case Outcome.Lost _, Outcome.Abandoned _, Outcome.NotStarted _ -> ofTheCode;
        default -> afterUndoReplay(ofTheCode);
      };
    }
    boolean isRevoked = ofTheCode instanceof Outcome.Revoked;
    if (end == null && needsUndoReplay() && (isCancelled || isRevoked)) {
      return switch (ofTheCode) {
        case Outcome.Succeeded _, Outcome.Lost _, Outcome.Abandoned _ -> ofTheCode;
        default -> Outcome.beforeUndoReplay();
      };
    }
    if (end == null) {
      if (!isCancelled || isRevoked || ofTheCode instanceof Outcome.Succeeded) {
        return ofTheCode;
      }
      List<?> items = ofTheCode instanceof Outcome.Unsuccessful it ? it.failure().finished() : null;
      return new Outcome.Revoked(Outcome.terminated().failure().withFinished(items));
    }
    return switch (end) {
      case Silent(String why) -> Outcome.notStarted("its store cannot be asked: " + why);
      case Unfit(String why) -> Outcome.failedAs("NotAStoredTask", why);
      case Released _ -> new Outcome.Suspended();
    };
  }
}
