package dev.warren.engine.schedule;

import dev.warren.engine.schedule.ScheduleStore.Standing;
import dev.warren.engine.schedule.ScheduleStore.TaskOfSchedule;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether the tasks of a schedule get done.
 *
 * @param problem one sentence for people; null if all is well
 */
public record ScheduleHealth(Level level, @Nullable String problem) {
  private static final Duration LONG_WAIT = Duration.ofMinutes(1);

  /** How a schedule fares. */
  public enum Level {
    /** Nothing is known against it. */
    OK,
    /** The task that ended last has failed or expired. */
    FAILING,
    /** No worker has begun one of its tasks for a minute, or none knows its task. */
    STALLED
  }

  /**
   * Returns the health of an active schedule whose task {@link WorkerTasks#isUnknown}; else empty.
   */
  public static Optional<ScheduleHealth> ofUnknownTask(
      StoredSchedule schedule, List<KnownWorker> workers, Map<String, Set<String>> names) {
    String task = schedule.definition().task();
    String queue = Schedules.json(schedule.definition().json()).path("queue").asString("");
    return schedule.status() == StoredSchedule.Status.ACTIVE
            && WorkerTasks.isUnknown(task, queue, workers, names)
        ? Optional.of(
            new ScheduleHealth(
                Level.STALLED,
                "No worker of queue '%s' knows its task '%s'".formatted(queue, task)))
        : Optional.empty();
  }

  /** The health of a schedule whose tasks fare like this. */
  public static ScheduleHealth of(@Nullable Standing standing, Instant now) {
    TaskOfSchedule waiting = standing == null ? null : standing.waiting();
    TaskOfSchedule last = standing == null ? null : standing.last();
    if (last != null && last.state() != TaskState.SUCCEEDED) {
      String how =
          last.state() == TaskState.EXPIRED ? "expired" : "failed with " + last.errorType();
      return new ScheduleHealth(
          Level.FAILING, "Its last task, %s, has %s".formatted(last.id(), how));
    }
    if (waiting != null && waiting.submittedAt().plus(LONG_WAIT).isBefore(now)) {
      return new ScheduleHealth(
          Level.STALLED,
          "No worker of queue '%s' has begun its task %s since %s"
              .formatted(waiting.queue(), waiting.id(), waiting.submittedAt()));
    }
    return new ScheduleHealth(Level.OK, null);
  }
}
