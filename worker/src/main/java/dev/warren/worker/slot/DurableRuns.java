package dev.warren.worker.slot;

import dev.warren.WarrenSettings;
import dev.warren.client.stored.StepClient;
import dev.warren.wire.IntakeFormat.Operation;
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
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Claims tasks from their store, before they run. So no stale copy of a message begins.
 * Thread-safe.
 */
public final class DurableRuns implements AutoCloseable {

  private final TaskRegistry registry;
  private final StepClient engine;
  private final WireFormat wire;
  private final Settlement settlement;
  private final WorkerProperties properties;
  private final Clock clock;

  public DurableRuns(
      TaskRegistry registry,
      StepClient engine,
      WireFormat wire,
      Settlement settlement,
      WorkerProperties properties,
      Clock clock) {
    this.registry = registry;
    this.engine = engine;
    this.wire = wire;
    this.settlement = settlement;
    this.properties = properties;
    this.clock = clock;
  }

  /**
   * Whether a task comes from a store, and is durable, holds an order or a limit, or takes effect
   * once. A durable task without a store fails when it runs.
   */
  boolean mustClaim(Delivery delivery, TaskMessage task) {
    Map<String, @Nullable Object> headers = delivery.message().headers();
    return (registry.isDurable(task.task())
            || headers.containsKey(Ticket.CLAIM)
            || (registry.isOnce(task.task()) && Life.of(headers) != null))
        && String.valueOf(task.replyTo()).startsWith(WireFormat.STORE_REPLIES)
        && TaskIds.parse(task.id()) != null;
  }

  /** The message as it runs: only the store knows how often a durable task has waited. */
  TaskMessage counted(TaskMessage task, StepRun run) {
    return registry.isDurable(task.task()) ? run.counted(task) : task;
  }

  /** An engine of an earlier release cannot judge a part of a group. Another engine will. */
  private StepAnswer ask(@Nullable String intake, TaskMessage task, StepRequest request) {
    StepAnswer answer =
        engine.ask(
            intake,
            registry.holdsFailures(task.task()) ? Operation.STRICT_STEP : Operation.STEP,
            request);
    return answer.verdict() == Verdict.UNFIT && !registry.isDurable(task.task())
        ? StepAnswer.of(Verdict.SILENT, String.valueOf(answer.detail()))
        : answer;
  }

  private static @Nullable String intake(Map<String, @Nullable Object> headers) {
    if (headers.get(Ticket.INTAKE) instanceof String named) {
      return named;
    }
    return Life.of(headers) == null ? null : WarrenSettings.DEFAULT_INTAKE;
  }

  /** Blocks for the store. Returns null if the task does not run; its delivery is settled then. */
  @Nullable StepRun claim(Delivery delivery, TaskMessage task) {
    int losses = delivery.countLost();
    String intake = intake(delivery.message().headers());
    StepRun run =
        new StepRun(
            UUID.fromString(task.id()),
            wire,
            request -> ask(intake, task, request),
            () -> delivery.forgive(losses));
    Outcome refused =
        run.claim(
            new RunClaim(
                delivery.claims(),
                losses,
                task.task(),
                properties.name(),
                clock.instant(),
                Objects.requireNonNullElse(Life.of(task.headers()), Life.NONE),
                registry.isDurable(task.task()) ? null : task.attempt(),
                registry.codeOf(task.task())));
    if (refused != null) {
      settlement.settle(delivery, task, refused, null);
      return null;
    }
    delivery.forgive(run.grant().forgiven());
    if (registry.holdsFailures(task.task())) {
      delivery.holdsFailures();
    }
    if (delivery.countCharged() >= properties.maxLostAttempts()) {
      settlement.workerLost(delivery, counted(task, run));
      return null;
    }
    return run;
  }

  @Override
  public void close() {
    engine.close();
  }
}
