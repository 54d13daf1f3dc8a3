package dev.warren.worker.slot;

import dev.warren.client.stored.StepClient;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.StepRun;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Delivery;
import dev.warren.worker.settle.Settlement;
import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Claims durable tasks from their store, before they run. Thread-safe. */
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
   * Whether a task is durable, and comes from a store. Any other durable task fails when it runs.
   */
  boolean mustClaim(TaskMessage task) {
    return registry.isDurable(task.task())
        && String.valueOf(task.replyTo()).startsWith(WireFormat.STORE_REPLIES)
        && TaskIds.parse(task.id()) != null;
  }

  /** Blocks for the store. Returns null if the task does not run; its delivery is settled then. */
  @Nullable StepRun claim(Delivery delivery, TaskMessage task) {
    int losses = delivery.countLost();
    StepRun run =
        new StepRun(UUID.fromString(task.id()), wire, engine::ask, () -> delivery.forgive(losses));
    Outcome refused =
        run.claim(
            new RunClaim(
                delivery.claims(), losses, task.task(), properties.name(), clock.instant()));
    if (refused != null) {
      settlement.settle(delivery, task, refused, null);
      return null;
    }
    delivery.forgive(run.grant().forgiven());
    if (delivery.countCharged() >= properties.maxLostAttempts()) {
      settlement.workerLost(delivery, run.counted(task));
      return null;
    }
    return run;
  }

  @Override
  public void close() {
    engine.close();
  }
}
