package dev.warren.control;

import dev.warren.wire.celery.ControlReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A question to all workers, which of some tasks of a queue they hold, with the answers so far.
 *
 * <p>The answer of a Warren worker includes the number of its consumers of the queue. The answer of
 * a Celery worker does not. A Celery worker counts as one consumer if its answer to another
 * question lists the queue. Thread-safe.
 */
final class WorkerInspection {

  /**
   * The argument that asks a Warren worker for one more entry, and the key of that entry. Celery's
   * own tools take each key for a task's id.
   */
  static final String WORKER = "warren";

  /**
   * The largest number of answers; further answers are ignored, so the question has no conclusion.
   */
  private static final int MOST_ANSWERS = 20_000;

  private final String ticket = UUID.randomUUID().toString();
  private final String queue;
  private final List<String> ids;
  private final Set<String> asked;
  private final CompletableFuture<Void> allHeld = new CompletableFuture<>();

  /**
   * The number of consumers of each process that has answered; a second answer replaces the first.
   */
  private final Map<String, Integer> consumers = new HashMap<>();

  /** Processes that move delayed messages. */
  private final Set<String> movers = new HashSet<>();

  private final Map<String, String> holders = new HashMap<>();
  private final Set<String> answered = new HashSet<>();
  private final Set<String> celeryWorkers = new HashSet<>();
  private final Set<String> celeryWorkersOnQueue = new HashSet<>();
  private boolean heard;

  WorkerInspection(String queue, List<String> ids) {
    this.queue = queue;
    this.ids = List.copyOf(ids);
    this.asked = Set.copyOf(ids);
  }

  /**
   * The answers to a question.
   *
   * @param ids the tasks in the question
   * @param heard whether the broker accepted the question; else a missing answer means nothing
   * @param consumers the number of consumers of the queue that the answering workers have
   * @param movers the number of answering workers that move delayed messages
   * @param holders the worker that holds a task, by the task's id
   * @param answered the workers that answered
   */
  record Answers(
      List<String> ids,
      boolean heard,
      int consumers,
      int movers,
      Map<String, String> holders,
      Set<String> answered) {}

  String ticket() {
    return ticket;
  }

  String queue() {
    return queue;
  }

  List<String> ids() {
    return ids;
  }

  /** Reports that the broker has accepted the question. */
  synchronized void heard() {
    heard = true;
  }

  /** Completes when some worker holds each of the tasks, so that no further answer is needed. */
  CompletableFuture<Void> allHeld() {
    return allHeld;
  }

  synchronized void onReply(ControlReply reply) {
    if (!(reply.value() instanceof JsonNode value)
        || answered.size() + celeryWorkersOnQueue.size() >= MOST_ANSWERS) {
      return;
    }
    if (value.isArray()) {
      for (JsonNode consumed : value) {
        if (consumed.path("name").asString("").equals(queue)) {
          celeryWorkersOnQueue.add(reply.worker());
        }
      }
    } else if (value.isObject() && !value.has("error")) {
      answered.add(reply.worker());
      value.propertyNames().stream()
          .filter(asked::contains)
          .forEach(id -> holders.put(id, reply.worker()));
      count(reply.worker(), value.get(WORKER));
      if (holders.size() == asked.size()) {
        allHeld.complete(null);
      }
    }
  }

  private void count(String worker, @Nullable JsonNode answer) {
    if (answer == null) {
      celeryWorkers.add(worker);
      return;
    }
    if (answer.path("moves_delayed").asBoolean(false)) {
      movers.add(answer.path("process").asString(worker));
    }
    if (answer.path("consumers").path(queue).isInt()) {
      consumers.put(
          answer.path("process").asString(worker),
          Math.max(0, answer.path("consumers").path(queue).asInt()));
    }
  }

  synchronized Answers answers() {
    long count = consumers.values().stream().mapToLong(Integer::longValue).sum();
    count += celeryWorkers.stream().filter(celeryWorkersOnQueue::contains).count();
    return new Answers(
        ids,
        heard,
        (int) Math.min(Integer.MAX_VALUE, count),
        movers.size(),
        Map.copyOf(holders),
        Set.copyOf(answered));
  }

  /** Creates questions for tasks of a queue, each small enough for one message. */
  static List<WorkerInspection> of(String queue, List<String> ids) {
    return ids.stream()
        .gather(Gatherers.windowFixed(ControlSender.BATCH))
        .map(some -> new WorkerInspection(queue, some))
        .toList();
  }
}
