package dev.warren.worker.delivery;

import dev.warren.client.stored.StepClient;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.StoreRuns;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.step.StepRun;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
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
  private final StoreRuns runs;
  private final Clock clock;

  public TaskClaims(StoreRuns runs, StepClient engine, Clock clock) {
    this.registry = runs.registry();
    this.runs = runs;
    this.engine = engine;
    this.clock = clock;
  }

  /**
   * Returns the run of a stored task; null if it can have none. A claim that comes first can defer
   * its task. A later one has work to lose, so it waits.
   */
  @Nullable StepRun open(Delivery delivery, TaskMessage task) {
    boolean claimsFirst = mustClaim(delivery, task);
    if (!claimsFirst && (Life.of(task.headers()) == null || !StoreRuns.isStored(task))) {
      return null;
    }
    String intake = Ticket.intake(delivery.message().headers());
    int losses = delivery.countLost();
    Instant begin = clock.instant();
    StepRun run =
        runs.open(
            task,
            UUID.randomUUID(),
            request ->
                claimsFirst && request.request() instanceof RunClaim
                    ? engine.askBriefly(intake, request)
                    : engine.ask(intake, Operation.STEP, request),
            () -> delivery.forgive(losses));
    run.beginningIf(() -> isFresh(delivery, run));
    Supplier<RunClaim> claim =
        () -> runs.claim(task, delivery.claims(), losses, begin, delivery.lineage());
    return claimsFirst ? run.claimingFirst(claim.get()) : run.claimingLater(claim);
  }

  /** Logs why the store has refused the claim of a message. */
  void logStale(Delivery delivery, TaskMessage task) {
    if (isOfEarlierEpoch(delivery.message().headers(), task)) {
      log.info(
          "Dropped a stale message of task {} ({}): its store was restored, or has used another broker",
          task.id(),
          task.task());
    } else if (!delivery.isFirstCopy()) {
      log.info(
          "task {} {} has ended or has another run, so its redelivery is dropped",
          task.task(),
          task.id());
    }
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
    return asks && StoreRuns.isStored(task);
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
      if (!delivery.pingChannel()) {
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

  /** Returns whether the store has just given a run up. Blocks for a few seconds at most. */
  boolean isSuperseded(Delivery delivery, StepRun run) {
    String intake = Ticket.intake(delivery.message().headers());
    return run.isSuperseded(request -> engine.askBriefly(intake, request));
  }

  @Override
  public void close() {
    engine.close();
  }
}
