package dev.warren.worker.slot;

import dev.warren.client.stored.StepClient;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims tasks from their store, before they run. So no stale copy of a message begins. {@link
 * #mustClaim} has the one exception. Thread-safe.
 */
public final class TaskClaims implements AutoCloseable {

  /** A run whose process keeps pausing is deferred. */
  private static final int MAX_CONFIRMATIONS = 3;

  private static final Logger log = LoggerFactory.getLogger(TaskClaims.class);

  /** The {@link Ticket#EPOCH} of each store, by its result queue. Written by control commands. */
  private final Map<String, Long> epochs = new ConcurrentHashMap<>();

  private final TaskRegistry registry;
  private final StepClient engine;
  private final WireFormat wire;
  private final WarrenTelemetry telemetry;
  private final Settlement settlement;
  private final LostAttempts lostAttempts;
  private final WorkerProperties properties;
  private final Clock clock;

  public TaskClaims(
      TaskRegistry registry,
      StepClient engine,
      WireFormat wire,
      WarrenTelemetry telemetry,
      Settlement settlement,
      LostAttempts lostAttempts,
      WorkerProperties properties,
      Clock clock) {
    this.registry = registry;
    this.engine = engine;
    this.wire = wire;
    this.telemetry = telemetry;
    this.settlement = settlement;
    this.lostAttempts = lostAttempts;
    this.properties = properties;
    this.clock = clock;
  }

  /**
   * Returns whether a task has to ask its store before it begins. Only the first copy of a plain
   * task's first attempt does not, so that it is fast and runs while no engine does. A durable task
   * without a store fails when it runs.
   */
  boolean mustClaim(Delivery delivery, TaskMessage task) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    boolean asks =
        registry.isDurable(task.task())
            || headers.containsKey(Ticket.CLAIM) // set by its engine, or by a paused worker
            || (Life.of(headers) != null // a replacement has none, and is a direct task
                && (registry.isOnce(task.task())
                    || task.attempt() > 1
                    || !delivery.isFirstCopy()
                    || delivery.hasMetPause()
                    || isOfEarlierEpoch(headers, task)));
    return asks && isStored(task);
  }

  /** Takes the version of a change of a queue, which is an epoch if the queue is a store's. */
  public void noteVersion(String queue, long version) {
    if (queue.startsWith(WireFormat.STORE_REPLIES)) {
      epochs.merge(queue, version, Math::max);
    }
  }

  private boolean isOfEarlierEpoch(Map<String, @Nullable Object> headers, TaskMessage task) {
    long its = headers.get(Ticket.EPOCH) instanceof Number epoch ? epoch.longValue() : 0;
    return its < epochs.getOrDefault(String.valueOf(task.replyTo()), 0L)
        && Life.of(headers) != null;
  }

  private static boolean isStored(TaskMessage task) {
    return String.valueOf(task.replyTo()).startsWith(WireFormat.STORE_REPLIES)
        && TaskIds.parse(task.id()) != null;
  }

  /**
   * The run of a task that need not claim, for its values and streams; null if it can have none.
   */
  @Nullable StepRun unclaimed(Delivery delivery, TaskMessage task) {
    if (Life.of(task.headers()) == null || !isStored(task)) {
      return null;
    }
    Instant begin = clock.instant();
    int losses = delivery.countLost();
    return run(delivery, task, losses, false)
        .claimingLater(() -> claim(delivery, task, losses, begin));
  }

  /** A claim that comes first can defer its task. A later one has work to lose, so it waits. */
  private StepRun run(Delivery delivery, TaskMessage task, int losses, boolean claimsFirst) {
    String intake = Ticket.intake(delivery.message().headers());
    StepRun run =
        new StepRun(
            UUID.fromString(task.id()),
            UUID.randomUUID(),
            wire,
            telemetry,
            request ->
                claimsFirst && request.verb() == StepRequest.Verb.CLAIM
                    ? forRun(task, request, engine.askBriefly(intake, request))
                    : ask(intake, task, request),
            () -> delivery.forgive(losses));
    return run.beginningIf(() -> isFresh(delivery, run));
  }

  /**
   * Returns whether a run may begin now. After a pause, neither a grant nor an open channel proves
   * anything: both may date from before it. So the broker and the store have to answer once more.
   */
  private boolean isFresh(Delivery delivery, StepRun run) {
    if (!delivery.hasMetPause() && (delivery.isOpen() || !delivery.hasClaimed())) {
      return true;
    }
    for (int tries = 0; tries < MAX_CONFIRMATIONS; tries++) {
      BooleanSupplier hasPaused = delivery.watchForPause();
      if (!(engine.isInProcess() ? delivery.isOpen() : delivery.pingChannel())) {
        run.release();
        return false;
      }
      if (!run.confirm()) {
        return false;
      }
      if (!hasPaused.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  private RunClaim claim(Delivery delivery, TaskMessage task, int losses, Instant begin) {
    return new RunClaim(
        delivery.claims(),
        losses,
        task.task(),
        properties.name(),
        begin,
        Objects.requireNonNullElse(Life.of(task.headers()), Life.NONE),
        registry.isDurable(task.task()) ? null : task.attempt(),
        registry.codeOf(task.task()),
        delivery.lineage(),
        properties.maxLostAttempts());
  }

  /** Returns whether the store has just given a run up. Blocks for a few seconds at most. */
  boolean isSuperseded(Delivery delivery, StepRun run) {
    String intake = Ticket.intake(delivery.message().headers());
    return run.isSuperseded(request -> engine.askBriefly(intake, request));
  }

  /** Sends a request of a task's run to its store, and blocks for the answer. */
  public StepAnswer ask(@Nullable String intake, TaskMessage task, StepRequest request) {
    return forRun(task, request, engine.ask(intake, Operation.STEP, request));
  }

  private StepAnswer forRun(TaskMessage task, StepRequest request, StepAnswer answer) {
    if (answer.verdict() == Verdict.UNFIT && request.verb() == StepRequest.Verb.WRITE) {
      return StepAnswer.of(
          Verdict.GO_ON, String.valueOf(answer.detail())); // the task's code gets the reason
    }
    return answer.verdict() == Verdict.UNFIT && !registry.isDurable(task.task())
        ? StepAnswer.of(
            Verdict.SILENT, String.valueOf(answer.detail())) // another store may have it
        : answer;
  }

  boolean mayHaveSteps(TaskMessage task) {
    return registry.isDurable(task.task()) && isStored(task);
  }

  /**
   * Blocks for the store. Returns null if the task does not run; its delivery is settled then.
   *
   * @param isRevoked whether only an {@linkplain StepRun#isUndoReplay undo replay} may run
   */
  @Nullable StepRun claim(Delivery delivery, TaskMessage task, boolean isRevoked) {
    int losses = delivery.countLost();
    StepRun run = run(delivery, task, losses, true);
    Outcome refused = run.claim(claim(delivery, task, losses, clock.instant()));
    boolean isAnswered = refused == null || refused.kind() != Outcome.Kind.NOT_STARTED;
    if (isRevoked && isAnswered && !run.isUndoReplay()) {
      refused = Outcome.revoked();
    }
    if (refused != null) {
      boolean isStale = refused.kind() == Outcome.Kind.SUSPENDED;
      if (isStale && isOfEarlierEpoch(delivery.message().headers(), task)) {
        log.info(
            "Dropped a stale message of task {} ({}): its store was restored, or has used another broker",
            task.id(),
            task.task());
      } else if (isStale && !delivery.isFirstCopy()) {
        log.info(
            "task {} {} has ended or has another run, so its redelivery is dropped",
            task.task(),
            task.id());
      }
      settlement.settle(delivery, task, refused, null);
      return null;
    }
    if (!delivery.isOpen()) {
      // The claim has outlasted the channel. The redelivery outranks it, and would run beside it.
      delivery.abandon();
      return null;
    }
    delivery.forgive(run.grant().forgiven());
    if (registry.isDurable(task.task())) {
      delivery.holdsFailures();
    }
    if (delivery.countCharged() >= properties.maxLostAttempts()) {
      if (run.isUndoReplay()) {
        settlement.settle(delivery, task, Outcome.undoReplayFailed(TaskError.WORKER_LOST), null);
      } else { // the failure belongs to the attempt that was lost last
        settlement.workerLost(delivery, run.counted(task.withLostAttempts(losses - 1)));
      }
      return null;
    }
    return lostAttempts.requeueIfNotReady(delivery) ? null : run;
  }

  @Override
  public void close() {
    engine.close();
  }
}
