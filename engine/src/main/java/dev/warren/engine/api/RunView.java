package dev.warren.engine.api;

import dev.warren.engine.schedule.ScheduleRun;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.task.TaskState;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A run of a schedule as callers see it.
 *
 * @param firedAt when its outcome was decided
 * @param reason why it did not fire, or null
 * @param task the id of its task, or null
 * @param state the state of that task; null if it has been pruned
 * @param count how many ticks it stands for; null if they were too many to be counted
 * @param until the last of them
 */
public record RunView(
    Instant tick,
    Instant firedAt,
    Outcome outcome,
    @Nullable String reason,
    @Nullable UUID task,
    @Nullable TaskState state,
    @Nullable Integer count,
    Instant until) {

  static RunView of(RunOfTask entry) {
    ScheduleRun run = entry.run();
    return new RunView(
        run.tick(),
        run.at(),
        run.outcome(),
        run.reason(),
        run.task(),
        entry.state(),
        run.count(),
        run.until());
  }
}
