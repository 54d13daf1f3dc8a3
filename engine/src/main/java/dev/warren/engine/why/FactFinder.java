package dev.warren.engine.why;

import dev.warren.QueueStatus;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.load.StoredBacklog;
import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.load.Work;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.why.Facts.BrokerFacts;
import dev.warren.engine.why.Facts.LongTask;
import dev.warren.engine.why.Facts.Silence;
import dev.warren.engine.why.Facts.WorkerFacts;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.Queues;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks the database, the broker and the workers about a task. Thread-safe; blocks for them, for
 * about a second if a worker does not answer.
 */
public record FactFinder(
    Queues broker,
    BrokerWatch watch,
    Backlogs backlogs,
    StoredBacklog rows,
    PausedQueues paused,
    WorkerRegistry workers,
    RemoteControl commands,
    Clock clock) {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int MOST_LONG_TASKS = 3;
  private static final double MILLIS = 1_000;

  /**
   * Since when a task waits, runs or is finished, and all reasons, the most important one first.
   */
  public record Explanation(Instant since, List<Reason> reasons) {}

  /** Explains a task; {@code messageId} is the id that another program chose for it, or null. */
  public Explanation explain(StoredTask task, @Nullable String messageId) {
    Facts found = find(task, messageId);
    return new Explanation(since(task, found.place()), Reasons.of(found));
  }

  private static Instant since(StoredTask task, @Nullable TaskPlace place) {
    if (task.finishedAt() != null) {
      return task.finishedAt();
    }
    if (task.startedAt() != null) {
      return task.startedAt();
    }
    return place != null && place.isPublished() ? place.since() : task.submittedAt();
  }

  private Facts find(StoredTask task, @Nullable String messageId) {
    Queues.State state = broker.state();
    TaskPlace place = backlogs.place(task.id(), task.queue()).orElse(null);
    boolean isParked = place == null && task.takesTurns() && !task.state().isFinished();
    QueueStatus queue = state == Queues.State.DOWN ? null : status(task.queue());
    boolean isDue = task.dueAt() == null || !task.dueAt().isAfter(clock.instant());
    if (place != null && queue != null && isDue && task.state() != TaskState.STARTED) {
      place = rows.place(task, place, queue);
    }
    return new Facts(
        task,
        place,
        paused.find(task.queue()).orElse(null),
        new BrokerFacts(state, watch.since(), queue),
        workers(task, messageId, queue, state != Queues.State.DOWN && !task.state().isFinished()),
        clock.instant(),
        isParked ? backlogs.held(task, clock.instant()) : null);
  }

  private @Nullable QueueStatus status(String queue) {
    try {
      return queue.isEmpty() ? null : broker.queueStatus(queue); // events may not name the queue
    } catch (NoSuchQueueException e) {
      return null;
    }
  }

  private WorkerFacts workers(
      StoredTask task, @Nullable String messageId, @Nullable QueueStatus queue, boolean isAsking) {
    List<KnownWorker> ofQueue =
        workers.live().stream().filter(one -> one.consumes(task.queue())).toList();
    List<String> names = isAsking ? ofQueue.stream().map(KnownWorker::name).toList() : List.of();
    String id = messageId != null ? messageId : task.idInMessage().toString();
    CompletableFuture<Map<String, JsonNode>> held =
        ask(names, "query_task", Map.of("ids", List.of(id)));
    CompletableFuture<Map<String, JsonNode>> registered = ask(names, "registered", Map.of());
    Map<String, JsonNode> known = registered.join();
    // A killed worker stays online until it has missed some heartbeats.
    boolean mayBeConsumed = queue == null || queue.consumers() > 0;
    List<KnownWorker> working =
        ofQueue.stream()
            .filter(one -> known.containsKey(one.name()) || (one.isOnline() && mayBeConsumed))
            .toList();
    Work.Slots slots = Work.Slots.of(working);
    boolean isBusy = slots.all() > 0 && slots.busy() >= slots.all();
    CompletableFuture<Map<String, JsonNode>> active =
        ask(isBusy ? List.copyOf(known.keySet()) : List.of(), "active", Map.of());
    Optional<KnownWorker> needed =
        task.state() == TaskState.STARTED
            ? Optional.ofNullable(task.worker()).flatMap(workers::find)
            : ofQueue.stream()
                .min(Comparator.comparing(KnownWorker::silence))
                .filter(last -> working.isEmpty());
    return new WorkerFacts(
        known.size(),
        known.isEmpty() || known.values().stream().anyMatch(one -> knows(one, task.task())),
        holder(held.join(), id),
        needed
            .map(one ->
                new Silence(
                    one.name(),
                    one.silence(),
                    isAsking && !one.isOnline() && !known.containsKey(one.name())))
            .orElse(null),
        slots.busy(),
        slots.all(),
        longest(active.join()),
        working.stream().mapToDouble(one -> workers.serviceRate(one.name(), task.queue())).sum());
  }

  /** Without names the question would go to all workers. */
  private CompletableFuture<Map<String, JsonNode>> ask(
      List<String> names, String question, Map<String, ?> arguments) {
    return names.isEmpty()
        ? CompletableFuture.completedFuture(Map.of())
        : commands
            .askEach(names, question, arguments, TIMEOUT)
            .exceptionally(failure -> Map.of()); // the broker blocks; the answer says so
  }

  /** Celery adds the options of a task: {@code add [rate_limit=10/m]}. */
  private static boolean knows(JsonNode registered, String task) {
    return registered
        .valueStream()
        .map(name -> name.asString(""))
        .anyMatch(name -> name.equals(task) || name.startsWith(task + " ["));
  }

  private static @Nullable String holder(Map<String, JsonNode> answers, String id) {
    return answers.entrySet().stream()
        .filter(answer -> answer.getValue().path(id).path(0).asString("").equals("reserved"))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(null);
  }

  private List<LongTask> longest(Map<String, JsonNode> answers) {
    List<LongTask> all = new ArrayList<>();
    Instant now = clock.instant();
    answers.forEach((worker, tasks) ->
        tasks.forEach(task ->
            all.add(
                new LongTask(
                    task.path("id").asString(""),
                    task.path("name").asString(""),
                    worker,
                    now.toEpochMilli() / MILLIS - task.path("time_start").asDouble(0)))));
    return all.stream()
        .sorted(Comparator.comparingDouble(LongTask::seconds).reversed())
        .limit(MOST_LONG_TASKS)
        .toList();
  }
}
