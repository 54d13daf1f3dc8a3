package dev.warren.engine.worker;

import dev.warren.control.RemoteControl;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The names of the tasks that each worker has. A worker is asked once a minute, and after a
 * restart. Thread-safe.
 */
public final class WorkerTasks {
  private static final Duration VALID = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private record Asked(WorkerEvent then, Deadline valid) {
    boolean isSameProcess(WorkerEvent now) {
      return then.fields().path("pid").equals(now.fields().path("pid"))
          && then.warren("uptime").asLong(0) <= now.warren("uptime").asLong(0);
    }
  }

  private final RemoteControl commands;
  private final Map<String, Asked> asked = new HashMap<>(); // by worker; guarded by this
  private final Map<String, Set<String>> names = new ConcurrentHashMap<>(); // by worker

  public WorkerTasks(RemoteControl commands) {
    this.commands = commands;
  }

  /** By worker; without those that have not answered. Never blocks. */
  public Map<String, Set<String>> latest() {
    return Map.copyOf(names);
  }

  /**
   * Returns whether a queue has online workers, and none of them has a task. A worker that has not
   * told its tasks may have any, and none tells the built-in ones.
   *
   * @param names see {@link #latest}
   */
  public static boolean isUnknown(
      String task, String queue, List<KnownWorker> workers, Map<String, Set<String>> names) {
    List<KnownWorker> ofQueue =
        workers.stream().filter(one -> one.isOnline() && one.consumes(queue)).toList();
    return !ofQueue.isEmpty()
        && !isBuiltIn(task)
        && ofQueue.stream()
            .noneMatch(one -> names.getOrDefault(one.name(), Set.of(task)).contains(task));
  }

  public static boolean isBuiltIn(String task) {
    return task.startsWith("warren.") || task.startsWith("celery.");
  }

  /** Asks the workers whose answers are missing or old. Blocks only for the first question. */
  public synchronized void refresh(List<KnownWorker> workers) {
    Map<String, WorkerEvent> online =
        workers.stream()
            .filter(KnownWorker::isOnline)
            .collect(Collectors.toMap(KnownWorker::name, KnownWorker::event));
    asked
        .entrySet()
        .removeIf(one -> {
          WorkerEvent now = online.get(one.getKey());
          return now == null || !one.getValue().isSameProcess(now);
        });
    names.keySet().retainAll(asked.keySet());
    asked
        .entrySet()
        .removeIf(one -> one.getValue().valid.hasPassed() || !names.containsKey(one.getKey()));
    online.keySet().removeAll(asked.keySet());
    if (!online.isEmpty()) {
      online.forEach((worker, event) -> asked.put(worker, new Asked(event, Deadline.in(VALID))));
      var _ =
          commands
              .askEach(List.copyOf(online.keySet()), "registered", Map.of(), TIMEOUT)
              .thenAccept(answers -> answers.forEach(this::note));
    }
  }

  /** Celery adds the options of a task: {@code add [rate_limit=10/m]}. */
  private void note(String worker, JsonNode answer) {
    if (answer.isArray()) {
      names.put(
          worker,
          answer
              .valueStream()
              .map(name -> name.asString("").replaceFirst(" \\[.*", ""))
              .collect(Collectors.toUnmodifiableSet()));
    }
  }
}
