package dev.warren.engine.worker;

import dev.warren.control.RemoteControl;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the heartbeats of Celery's workers do not contain: their queues and slots. The workers are
 * asked once a minute. Thread-safe.
 */
public final class CeleryWorkers {

  private static final Duration VALID = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Deadline PASSED = Deadline.in(Duration.ZERO);

  private final Map<String, List<String>> queues = new ConcurrentHashMap<>(); // by worker
  private final Map<String, Integer> slots = new ConcurrentHashMap<>(); // by worker
  private final Map<String, Deadline> valid = new ConcurrentHashMap<>(); // by worker

  /** Asks the workers whose answers are missing or old. Blocks only for the first question. */
  public void refresh(List<KnownWorker> live, RemoteControl commands) {
    List<String> all =
        live.stream().filter(one -> !one.event().isWarren()).map(KnownWorker::name).toList();
    List.of(queues, slots, valid).forEach(known -> known.keySet().retainAll(all));
    List<String> asked =
        all.stream().filter(name -> valid.getOrDefault(name, PASSED).hasPassed()).toList();
    if (asked.isEmpty()) {
      return;
    }
    asked.forEach(name -> valid.put(name, Deadline.in(VALID)));
    commands
        .askEach(asked, "active_queues", Map.of(), TIMEOUT)
        .thenAccept(answers -> answers.forEach((name, answer) -> queues.put(name, names(answer))));
    commands
        .askEach(asked, "stats", Map.of(), TIMEOUT)
        .thenAccept(answers -> answers.forEach(this::slots));
  }

  private static List<String> names(JsonNode answer) {
    return answer.valueStream().map(queue -> queue.path("name").asString("")).distinct().toList();
  }

  private void slots(String worker, JsonNode stats) {
    JsonNode concurrency = stats.path("pool").path("max-concurrency");
    if (concurrency.isInt()) {
      slots.put(worker, concurrency.asInt());
    }
  }

  /**
   * Adds queues and slots to a worker's event. The tasks of a worker with one queue are that
   * queue's. The run time is the number of running tasks, summed up over time.
   *
   * @param before the worker's previous event
   * @param seconds the time between both events
   */
  WorkerEvent complete(WorkerEvent event, @Nullable WorkerEvent before, double seconds) {
    List<String> consumed = queues.getOrDefault(event.worker(), List.of());
    Map<String, QueueShare> shares = new LinkedHashMap<>();
    if (consumed.size() == 1) {
      String queue = consumed.get(0);
      QueueShare last = before == null ? null : before.queues().get(queue);
      double ran = (last == null ? 0 : last.seconds()) + event.active() * seconds;
      long finished = Math.max(0, event.processed() - event.active());
      shares.put(queue, new QueueShare(1, event.active(), event.active(), 0, finished, ran));
    } else {
      consumed.forEach(queue -> shares.put(queue, QueueShare.UNKNOWN));
    }
    return new WorkerEvent(
        event.worker(), event.fields(), shares, slots.get(event.worker()), event.clockSkew());
  }
}
