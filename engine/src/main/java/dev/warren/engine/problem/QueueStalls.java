package dev.warren.engine.problem;

import dev.warren.QueueStatus;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Finds queues whose tasks wait while the workers do next to nothing, whatever the cause. Not
 * thread-safe.
 */
@NullMarked
final class QueueStalls {
  private static final Duration WINDOW = Duration.ofMinutes(1);

  /** A worker that handles more tasks of a queue within the window makes progress. */
  private static final int FEW_TASKS = 12;

  /** Since when a queue is suspect, and the count of its handled tasks when the window began. */
  private record Suspicion(Instant since, Instant windowStart, long handled) {}

  private Map<String, Suspicion> suspicions = Map.of();

  /** Call it every few seconds. */
  List<FoundProblem> observe(Situation is) {
    Map<String, Suspicion> next = new HashMap<>();
    List<FoundProblem> found = new ArrayList<>();
    for (Situation.QueueSituation queue : is.queues()) {
      List<WorkerEvent> workers =
          is.workers().of(queue.name()).stream().map(KnownWorker::event).toList();
      long waiting = countWaiting(queue, workers);
      if (waiting > 0
          && !workers.isEmpty()
          && workers.stream().allMatch(QueueStalls::isMostlyIdle)) {
        Suspicion suspicion = update(queue.name(), workers, is.now());
        next.put(queue.name(), suspicion);
        if (suspicion.windowStart.isAfter(suspicion.since)) {
          String detail =
              FoundProblem.waiting(waiting) + ", but hardly any ends: its slots are idle or stuck";
          found.add(
              new FoundProblem(
                  Cause.QUEUE_STALLED, queue.name(), waiting, detail, suspicion.since));
        }
      }
    }
    suspicions = next;
    return found;
  }

  private static long countWaiting(Situation.QueueSituation queue, List<WorkerEvent> workers) {
    QueueStatus status = queue.status();
    return status == null || queue.pause() != null
        ? 0
        : status.size()
            + status.due()
            + sum(workers, queue.name(), "held")
            - sum(workers, queue.name(), "running");
  }

  /** Workers of Celery do not say enough. */
  private static boolean isMostlyIdle(WorkerEvent worker) {
    int blocked = worker.warren("blocked").asInt(0);
    int working = worker.active() - Math.max(blocked, worker.warren("overdue").asInt(0));
    return worker.warren("overdue").isNumber()
        && !worker.warren("draining").asBoolean(false)
        && 2 * working < Math.max(1, worker.warren("slots").asInt(0) - blocked);
  }

  private Suspicion update(String queue, List<WorkerEvent> workers, Instant now) {
    long handled = sum(workers, queue, "handled");
    Suspicion before = suspicions.get(queue);
    if (before == null
        || handled < before.handled
        || handled - before.handled > (long) FEW_TASKS * workers.size()) {
      return new Suspicion(now, now, handled);
    }
    return now.isBefore(before.windowStart.plus(WINDOW))
        ? before
        : new Suspicion(before.since, now, handled);
  }

  private static long sum(List<WorkerEvent> workers, String queue, String count) {
    return workers.stream()
        .mapToLong(worker -> worker.warren("queues").path(queue).path(count).asLong(0))
        .sum();
  }
}
