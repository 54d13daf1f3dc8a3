package dev.warren.engine.schedule;

import dev.warren.engine.accept.NewTask;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.ScheduledTick;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.WireFormat;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates the tasks of ticks. The outbox publishes them. Thread-safe. */
public record TickTasks(WireFormat wire) {

  /**
   * The task of a tick.
   *
   * @param previous the tick that fired before, or null
   * @param now when it is submitted; tasks are published in this order
   */
  public NewRow task(
      ScheduleDefinition schedule,
      UUID id,
      Instant tick,
      @Nullable Instant previous,
      Instant now,
      @Nullable Idempotency idempotency) {
    NewTask call = schedule.call();
    Placeholders values = new Placeholders(schedule.id(), tick, previous);

    TaskOrigin origin = new TaskOrigin(null, new ScheduledTick(schedule.id(), tick), null);
    return call.with(values::fill)
        .withOptions(call.options().withOrigin(origin))
        .row(id, DatabaseTime.micros(now), wire.mapper())
        .keyedBy(idempotency);
  }
}
