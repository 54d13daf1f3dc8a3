package dev.warren.worker.slot;

import dev.warren.client.stored.StepClient;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.ItemPlace;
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
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims tasks from their store, before they run. So no stale copy of a message begins.
 * Thread-safe.
 */
public final class DurableRuns implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(DurableRuns.class);

  /** The {@link Ticket#EPOCH} of each store, by its result queue. Written by control commands. */
  private final Map<String, Long> epochs = new ConcurrentHashMap<>();

  private final TaskRegistry registry;
  private final StepClient engine;
  private final StateLookup atRedelivery;
  private final StateLookup beforeRun;
  private final WireFormat wire;
  private final WarrenTelemetry telemetry;
  private final Settlement settlement;
  private final LostAttempts lostAttempts;
  private final WorkerProperties properties;
  private final Clock clock;

  public DurableRuns(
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
    this.atRedelivery = new StateLookup(Duration.ofSeconds(2), Duration.ofSeconds(10));
    // This one holds a slot while it waits, so it pauses for longer.
    this.beforeRun = new StateLookup(Duration.ofSeconds(5), Duration.ofSeconds(30));
    this.wire = wire;
    this.telemetry = telemetry;
    this.settlement = settlement;
    this.lostAttempts = lostAttempts;
    this.properties = properties;
    this.clock = clock;
  }

  /**
   * Whether a task comes from a store, and is durable, holds an order or a limit, takes effect
   * once, or may be stale. A durable task without a store fails when it runs.
   */
  boolean mustClaim(Delivery delivery, TaskMessage task) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    return (registry.isDurable(task.task())
            || headers.containsKey(Ticket.CLAIM)
            || isOfEarlierEpoch(headers, task)
            || (registry.isOnce(task.task()) && Life.of(headers) != null))
        && isStored(task);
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
    return run(delivery, task, losses).claimingLater(() -> claim(delivery, task, losses, begin));
  }

  private StepRun run(Delivery delivery, TaskMessage task, int losses) {
    String intake = Ticket.intake(delivery.message().headers());
    return new StepRun(
        UUID.fromString(task.id()),
        UUID.randomUUID(),
        wire,
        telemetry,
        request -> ask(intake, task, request),
        () -> delivery.forgive(losses));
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
        delivery.lineage());
  }

  /** Whether the task is known to have succeeded in its store. Never blocks, and never fails. */
  CompletableFuture<Boolean> hasSucceeded(Delivery delivery) {
    return hasSucceeded(delivery, atRedelivery);
  }

  /**
   * Asks again before the copy of a redelivery runs, and blocks for that. The first lookup may have
   * come while the engines reconnected. And a broker that forgets an acknowledgement gets two
   * copies of one task.
   */
  boolean isCopyOfSuccess(Delivery delivery) {
    return delivery.message().headers().containsKey(WireFormat.COUNTED_AT)
        && hasSucceeded(delivery, beforeRun).join();
  }

  /** Whether the store is known to ignore a failure of this message. Blocks. */
  boolean isStale(Delivery delivery, TaskMessage task) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    return Life.of(headers) != null
        && isStored(task)
        && beforeRun
            .ask(
                () ->
                    engine.isStale(
                        Ticket.intake(headers), task, delivery.ticket(), delivery.lineage()))
            .join();
  }

  private CompletableFuture<Boolean> hasSucceeded(Delivery delivery, StateLookup lookup) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    UUID id = TaskIds.parse(String.valueOf(WireFormat.taskId(delivery.message())));
    // A claim asks anyway. And the store does not know the id in the message of a group's part.
    return id == null
            || Life.of(headers) == null
            || headers.containsKey(Ticket.CLAIM)
            || headers.containsKey(ItemPlace.HEADER)
        ? CompletableFuture.completedFuture(false)
        : lookup.ask(() -> engine.hasSucceeded(Ticket.intake(headers), id));
  }

  /** Sends a request of a task's run to its store, and blocks for the answer. */
  public StepAnswer ask(@Nullable String intake, TaskMessage task, StepRequest request) {
    StepAnswer answer = engine.ask(intake, Operation.STEP, request);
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
    StepRun run = run(delivery, task, losses);
    Outcome refused = run.claim(claim(delivery, task, losses, clock.instant()));
    boolean isAnswered = refused == null || refused.kind() != Outcome.Kind.NOT_STARTED;
    if (isRevoked && isAnswered && !run.isUndoReplay()) {
      refused = Outcome.revoked();
    }
    if (refused != null) {
      if (refused.kind() == Outcome.Kind.SUSPENDED
          && isOfEarlierEpoch(delivery.message().headers(), task)) {
        log.info(
            "Dropped a stale message of task {} ({}): its store was restored, or has used another broker",
            task.id(),
            task.task());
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
      } else {
        settlement.workerLost(delivery, run.counted(task));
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
