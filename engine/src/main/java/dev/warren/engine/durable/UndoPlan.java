package dev.warren.engine.durable;

import dev.warren.StoredMap;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskIds;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What undoes a task, and when that may begin. Within one transaction; not thread-safe. */
record UndoPlan(StepTables tables) {
  /** The keyword argument with which an undo is held if a call fails, as its task would be. */
  static final String HOLDS_FAILURES = "holdsFailures";

  /** An undo that has waited so long for what may still commit needs an operator. */
  static final Duration PATIENCE = Duration.ofMinutes(10);

  /** The end of a descendant wakes the undo sooner. */
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

  /** Another engine may have stored a map, by its own clock. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  private static final String NO_CHILDREN = "";
  private static final int RETRIES_OF_A_FENCE = 20;

  /**
   * The calls of a task that has ended: those that cancel its maps, fences for its open
   * transactions, then the newest first.
   */
  ArrayNode stages(StoredTask task, List<StepRecord> outline) {
    ArrayNode plan = JsonNodeFactory.instance.arrayNode();
    for (UUID map : ownMaps(task, outline)) {
      ObjectNode call = plan.addObject().put("name", "cancel map " + map).putObject("call");
      call.put("task", PlanFormat.WORKFLOW).putArray("args").addObject().putArray("calls");
      call.putObject("kwargs")
          .put(StoredMap.AWAITED, map.toString())
          .put(PlanMachine.CANCELS_MAP, true);
    }
    List<StepRecord> calls =
        task.steps().durable().skipsUndo()
            ? List.of()
            : read(task, outline, step -> step.kind() == Kind.UNDO);
    if (calls.isEmpty() && task.steps().parent() == null) {
      return plan;
    }
    ArrayNode fences = plan.arrayNode();
    for (StepRecord failed :
        read(
            task,
            outline,
            step -> step.kind() != Kind.CHILD && step.error() != null && step.value() != null)) {
      String marker = FailedStep.of(failed).marker();
      if (marker != null) {
        ObjectNode fence = fences.addObject().put("task", PlanFormat.FENCE);
        fence.putArray("args").add(task.task()).add(marker);
        fence.putObject("options").put("maxRetries", RETRIES_OF_A_FENCE);
      }
    }
    if (!fences.isEmpty()) {
      plan.addObject().put("name", PlanFormat.FENCE).set("calls", fences);
    }
    for (StepRecord step : calls) {
      JsonNode call = ExactJson.read(String.valueOf(step.value()));
      if (call.path("options") instanceof ObjectNode options) {
        options.remove(List.of("unique", "debounce", "expires")); // each could keep it from running
      }
      plan.addObject().put("name", step.name()).set("call", call);
    }
    return plan;
  }

  /**
   * Returns the unfinished maps that a task's steps have stored. Unless it is cancelled, only those
   * that it waits for: its retry would not store the others again.
   */
  private List<UUID> ownMaps(StoredTask task, List<StepRecord> outline) {
    List<UUID> keys =
        outline.stream()
            .filter(step -> step.kind() == Kind.STEP || step.kind() == Kind.ATTEMPT)
            .map(step -> StepRecord.idempotencyKey(task.scope(), step.name()))
            .toList();
    if (keys.isEmpty()) {
      return List.of();
    }
    boolean isCancelled = task.state() == TaskState.REVOKED;
    Map<UUID, String> awaited = awaitedMaps(outline);
    Set<String> names = new TreeSet<>(awaited.values());
    if (isCancelled) {
      names.addAll(tables.groupTasksSince(task.submittedAt().minus(CLOCK_SKEW)));
    }
    // A client puts the name of a map's task before its idempotency key.
    return names.stream()
        .map(name -> keys.stream().map(key -> Idempotency.ofMap(name + "\n" + key).key()).toList())
        .flatMap(ofName -> tables.holders(ofName).stream())
        .filter(id -> isCancelled || awaited.containsKey(id))
        .filter(id -> tables.group(id).filter(map -> !map.isFinished()).isPresent())
        .toList();
  }

  /** Returns the task names of the maps that open steps wait for. */
  private Map<UUID, String> awaitedMaps(List<StepRecord> outline) {
    return tables.find(StepEnds.openChildren(outline)).stream()
        .filter(child -> child.task().equals(PlanFormat.WORKFLOW))
        .flatMap(child -> tables.content(child.id()).stream())
        .map(call -> ExactJson.read(call.kwargs()).path(StoredMap.AWAITED).asString(""))
        .flatMap(id -> Stream.ofNullable(TaskIds.parse(id)))
        .distinct()
        .flatMap(id -> tables.group(id).stream())
        .collect(Collectors.toMap(TaskGroup::id, TaskGroup::task));
  }

  private List<StepRecord> read(
      StoredTask task, List<StepRecord> outline, Predicate<StepRecord> which) {
    List<String> names = outline.stream().filter(which).map(StepRecord::name).toList();
    return names.isEmpty()
        ? List.of()
        : tables.steps(task.id(), names).stream()
            .sorted(Comparator.comparingInt(StepRecord::number).reversed())
            .toList();
  }

  /**
   * Lets an undo wait if descendants of its task still run, or undo themselves and are not held in
   * that. Returns whether it waits.
   */
  boolean awaitOthers(StoredTask undo, Instant now) {
    StepState.ParentStep parent = undo.steps().parent();
    int running = parent == null ? 0 : running(parent.task(), undo.id());
    if (running > 0) {
      tables.released(
          StepMachine.waiting(
              undo, new StepState.Wait(null, null, NO_CHILDREN, running), now.plus(LOOK_AGAIN)));
      tables.needsRepair(undo.id(), undo.submittedAt().plus(PATIENCE));
    }
    return running > 0;
  }

  static boolean waitsForOthers(StoredTask undo) {
    StepState.Wait wait = undo.waitsFor();
    return wait != null && NO_CHILDREN.equals(wait.children());
  }

  private int running(UUID task, UUID except) {
    int running = 0;
    for (StoredTask child :
        tables.find(
            tables.outline(task).stream()
                .map(StepRecord::child)
                .filter(id -> id != null && !id.equals(except))
                .toList())) {
      if (!child.state().isFinished()) {
        running += child.isHeldUndo() ? 0 : 1;
      } else if (child.state() != TaskState.SUCCEEDED && child.steps().isDurable()) {
        running += running(child.id(), except);
      }
    }
    return running;
  }
}
