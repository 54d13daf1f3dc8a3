package dev.warren.engine.durable;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.wire.step.CodeVersion;
import dev.warren.wire.step.PlanFormat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The build of a worker, with its queues and its durable tasks. */
record WorkerBuild(String build, Set<String> queues, Set<String> tasks) {
  /** Returns the builds of the workers that take tasks now. */
  static Set<WorkerBuild> online(WorkerRegistry workers) {
    Set<WorkerBuild> online = new HashSet<>();
    for (KnownWorker worker : workers.online()) {
      JsonNode durable = worker.event().warren(CodeVersion.ANNOUNCED);
      if (durable.isObject() && !worker.event().warren("draining").asBoolean(false)) {
        online.add(
            new WorkerBuild(
                durable.path("build").asString(""),
                worker.event().queues().keySet(),
                durable
                    .path("tasks")
                    .valueStream()
                    .map(name -> name.asString(""))
                    .collect(Collectors.toSet())));
      }
    }
    return online;
  }

  /** Returns the builds on which these children have failed, if others have taken their queues. */
  static List<String> replaced(Set<WorkerBuild> online, List<StoredTask> children) {
    List<String> replaced = new ArrayList<>();
    for (StoredTask child : children) {
      CodeVersion code = child.steps().durable().code();
      List<String> now = consuming(online, child.queue());
      if (code != null && !now.isEmpty() && !now.contains(code.build())) {
        replaced.add(code.build());
      }
    }
    return replaced;
  }

  /** Returns the names of the builds that consume a queue. */
  static List<String> consuming(Set<WorkerBuild> builds, String queue) {
    return builds.stream()
        .filter(one -> one.queues.contains(queue))
        .map(WorkerBuild::build)
        .toList();
  }

  /**
   * Whether a new build could run a held task. Any build may get its children and the calls of an
   * undo, so they start again only when all earlier builds have left the queue.
   */
  static boolean mayRepair(
      Set<WorkerBuild> builds, StoredTask task, Predicate<StoredTask> restartsChild) {
    List<String> heldBy = task.steps().durable().heldBy();
    if (task.task().equals(PlanFormat.UNDO)) {
      List<String> now = consuming(builds, task.queue());
      return !now.isEmpty() && now.stream().noneMatch(heldBy::contains);
    }
    List<String> able =
        builds.stream()
            .filter(one -> one.queues.contains(task.queue()) && one.tasks.contains(task.task()))
            .map(WorkerBuild::build)
            .toList();
    return !heldBy.containsAll(able)
        && (able.stream().noneMatch(heldBy::contains) || !restartsChild.test(task));
  }
}
