package dev.warren.engine.why;

import dev.warren.QueueStatus;
import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.task.StoredTask;
import dev.warren.transport.Queues;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that decides why a task waits.
 *
 * @param place where it waits; null if it has finished meanwhile, or if another program has
 *     submitted it
 * @param pause null if its queue is not paused
 * @param workers what the workers of its queue say
 */
record Facts(
    StoredTask task,
    @Nullable TaskPlace place,
    @Nullable QueuePause pause,
    BrokerFacts broker,
    WorkerFacts workers,
    Instant now,
    FlowReads.@Nullable Held held) {

  /**
   * What the broker says.
   *
   * @param since when its state began, as far as this producer knows
   * @param queue the task's queue; null if it is missing, or if the broker is unavailable
   */
  record BrokerFacts(Queues.State state, Instant since, @Nullable QueueStatus queue) {}

  /**
   * What the workers say.
   *
   * @param asked how many workers of the queue were asked for the tasks that they know
   * @param isKnown whether one of them knows the task's name, or none has answered
   * @param holder the worker that holds the task; null if none does
   * @param silence of a started task's worker, or else of the queue's last one; null if there is
   *     none
   * @param busy slots that run tasks
   * @param slots all slots
   * @param longest the longest-running tasks, if all slots are busy
   * @param perSecond tasks that the workers end per second while they have some
   */
  record WorkerFacts(
      int asked,
      boolean isKnown,
      @Nullable String holder,
      @Nullable Silence silence,
      int busy,
      int slots,
      List<LongTask> longest,
      double perSecond) {}

  /**
   * The time since a worker reported last.
   *
   * @param isOverdue whether it has missed heartbeats and does not answer, although the broker is
   *     up
   */
  record Silence(String worker, Duration time, boolean isOverdue) {}

  /** A running task. */
  record LongTask(String id, String task, String worker, double seconds) {}
}
