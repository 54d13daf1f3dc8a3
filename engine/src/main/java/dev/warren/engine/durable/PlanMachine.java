package dev.warren.engine.durable;

import dev.warren.StoredMap;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.OptionRules;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.step.EndNote;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Runs the tasks of {@link PlanFormat} in place of a worker: each call takes one to its next wait,
 * within one transaction. Running it again is harmless. Not thread-safe.
 */
public final class PlanMachine {
  private static final String INVALID = "InvalidWorkflow";
  private static final Set<String> MEMBERS = Set.of("call", "calls", "takes", "name", "within");

  private static final int STAGES_NAMED = 5;
  private static final int NAMES_OF_A_STAGE = 2;
  private static final int PARTS_AT_ONCE = 50;
  private static final int MOST_RESULTS = 16 * 1024 * 1024;

  /** The receiver of a signal may still be in an outbox. */
  private static final Duration RECEIVER_WITHIN = Duration.ofMinutes(1);

  private static final Duration LOOK_FOR_RECEIVER = Duration.ofSeconds(1);

  /** From this name follows the id of a receiver that a signal starts. */
  static final String RECEIVER = "receiver";

  static final String DELIVERED = "delivered";

  /** From this name follows the id of the task that sends a signal again. */
  static final String AGAIN = "again";

  /** The keyword argument with which the wait for a map cancels that map. */
  static final String CANCELS_MAP = "cancel";

  private static final int MAX_CANCELLED_AT_ONCE = 1000;

  private final StepTables tables;
  private final StepMachine steps;
  private final ChildCalls children;
  private final Instant now;

  /** A stage with the names of its steps, the first of which has a number. */
  private record Stage(
      List<String> names,
      List<JsonNode> calls,
      int number,
      boolean isGroup,
      boolean takes,
      long withinMillis) {
    /** Such as {@code report.page ×200}. */
    String words() {
      List<String> tasks =
          calls.stream().map(call -> call.path("task").asString("")).distinct().toList();
      return tasks.stream()
              .limit(NAMES_OF_A_STAGE)
              .map(name -> TaskStateMachine.shortened(name, TaskStateMachine.LONGEST_NAME))
              .collect(Collectors.joining(", "))
          + (tasks.size() > NAMES_OF_A_STAGE ? ", …" : "")
          + (calls.size() == tasks.size() && tasks.size() <= NAMES_OF_A_STAGE && !calls.isEmpty()
              ? ""
              : " ×" + calls.size());
    }
  }

  public PlanMachine(StepTables tables, StepMachine.CallRules calls, Instant now) {
    this.tables = tables;
    this.steps = new StepMachine(tables, calls, now);
    this.children = new ChildCalls(tables, calls, now);
    this.now = now;
  }

  /**
   * Returns the reply that ends or holds the task, which the caller applies; null if there is none
   * yet.
   *
   * @param builds the builds that consume a queue now
   */
  public @Nullable TaskUpdate advance(UUID id, Function<String, List<String>> builds) {
    StoredTask task = tables.lock(List.of(id)).stream().map(Locked::task).findFirst().orElse(null);
    if (task == null || task.state().isFinished()) {
      return null;
    }
    if (task.waitsFor() != null && StepMachine.isInTime(task, now)) {
      tables.keepDeadline(id);
      return null;
    }
    try {
      Content plan = tables.content(id).orElseThrow();
      if (task.task().equals(PlanFormat.SIGNAL)) {
        deliverLeftSignals(ExactJson.read(plan.kwargs()));
        return deliver(task, ExactJson.read(plan.args()), ExactJson.read(plan.kwargs()));
      }
      if (ExactJson.read(plan.kwargs()).path(StoredMap.AWAITED) instanceof StringNode map) {
        return awaitMap(
            task, UUID.fromString(map.asString()), ExactJson.read(plan.kwargs()).has(CANCELS_MAP));
      }
      List<Stage> stages = stages(ExactJson.read(plan.args()));
      JsonNode group = ExactJson.read(plan.kwargs()).path(GroupEnd.GROUP);
      if (!group.isMissingNode()) {
        return afterGroup(task, stages, UUID.fromString(group.asString("")));
      }
      TaskUpdate end = advance(described(task, stages), stages, () -> "null", null);
      return end != null && end.error() != null && holdsFailures(task, plan)
          ? hold(task, end.error(), builds.apply(task.queue()))
          : end;
    } catch (IllegalArgumentException e) {
      return end(
          task,
          TaskStatus.FAILURE,
          null,
          new TaskError(INVALID, String.valueOf(e.getMessage()), null));
    }
  }

  /** An undo with a cancelled call fails, because no new build may start that call again. */
  private boolean holdsFailures(StoredTask task, Content plan) {
    return ExactJson.read(plan.kwargs()).has(UndoPlan.HOLDS_FAILURES)
        && tables.outline(task.id()).stream()
            .map(StepRecord::error)
            .noneMatch(
                error -> error != null && error.type().equals(TaskStateMachine.CANCELLED.type()));
  }

  private TaskUpdate hold(StoredTask undo, TaskError error, List<String> builds) {
    tables.noted(undo.with(undo.steps().durable().alsoHeldBy(builds)));
    return end(undo, TaskStatus.FAILURE, EndNote.HELD.beside(null).toString(), error);
  }

  /** All workflows have one name, so lists show what they call. The next wait stores it. */
  private static StoredTask described(StoredTask task, List<Stage> stages) {
    List<String> words =
        new ArrayList<>(stages.stream().limit(STAGES_NAMED).map(Stage::words).toList());
    if (stages.size() > STAGES_NAMED) {
      words.add((stages.size() - STAGES_NAMED) + " more");
    }
    DurableState durable = task.steps().durable();
    return task.with(durable.with(durable.story().planned(words)));
  }

  /**
   * Delivers the signals that the last holder of a key has left, because their new carriers may
   * wait behind newer ones. The lock keeps a holder from ending before the caller's own delivery.
   */
  private void deliverLeftSignals(JsonNode address) {
    List<UUID> holder =
        address.has("to")
            ? List.of()
            : tables
                .holder(address.path("task").asString(""), address.path("unique").asString(""))
                .stream()
                .toList();
    if (holder.isEmpty()
        || tables.lock(holder).stream()
            .noneMatch(row -> row.task().state() == TaskState.SUCCEEDED)) {
      return;
    }
    for (UUID key : tables.untakenKeys(holder.get(0))) {
      List<UUID> again =
          tables.find(List.of(key)).stream()
              .map(first -> StepRecord.childId(first.scope(), AGAIN))
              .toList();
      for (Locked carrier : tables.lock(again)) {
        tables
            .content(carrier.task().id())
            .filter(call -> !carrier.task().state().isFinished())
            .ifPresent(call ->
                deliver(
                    carrier.task(), ExactJson.read(call.args()), ExactJson.read(call.kwargs())));
      }
    }
  }

  /** The step keeps a second call from delivering the signal to another holder of the key. */
  private @Nullable TaskUpdate deliver(StoredTask task, JsonNode stages, JsonNode address) {
    for (StepRecord delivered : tables.steps(task.id(), List.of(DELIVERED))) {
      return end(task, TaskStatus.SUCCESS, delivered.value(), null);
    }
    JsonNode value = stages.at("/0/call/args/0");
    String name = address.path("name").asString("");
    String text = value.isMissingNode() ? "" : ExactJson.write(value);
    StepMachine.requireSignal(name, text);
    boolean isFromJava = task.options().more().fromJava() != null;
    UUID receiver =
        address.has("to")
            ? tables.own(UUID.fromString(address.path("to").asString("")))
            : steps.receiver(
                task,
                address.path("task").asString(""),
                address.path("unique").asString(""),
                stages.path(1).get("call"),
                StepRecord.childId(task.scope(), RECEIVER));
    StepMachine.Signalled outcome =
        receiver == null
            ? StepMachine.Signalled.NO_SUCH_TASK
            : steps.signal(receiver, task.id(), name, text, isFromJava);
    if (receiver != null && outcome == StepMachine.Signalled.REPEATED) {
      // This task has delivered nothing yet, so that was a deleted one with the same id.
      tables.forgetSignalKey(receiver, task.id());
      outcome = steps.signal(receiver, task.id(), name, text, isFromJava);
    }
    Instant due = Objects.requireNonNullElse(task.options().eta(), task.submittedAt());
    if (outcome == StepMachine.Signalled.NO_SUCH_TASK
        && now.isBefore(Collections.max(List.of(due, task.submittedAt())).plus(RECEIVER_WITHIN))) {
      tables.released(
          StepMachine.waiting(
              task, new StepState.Wait(DELIVERED, null, null, 0), now.plus(LOOK_FOR_RECEIVER)));
      return null;
    }
    String refusal = StepMachine.refusal(outcome);
    if (refusal != null) {
      if (receiver != null && outcome != StepMachine.Signalled.NO_SUCH_TASK) {
        // Without a value, this only lets an erasure of the receiver find this task.
        tables.addSignal(
            receiver, task.id(), tables.inbox(receiver, task.id()).next(), name, null, isFromJava);
      }
      return end(
          task, TaskStatus.FAILURE, null, new TaskError("SignalNotDelivered", refusal, null));
    }
    String result = "\"" + receiver + "\"";
    tables.add(task.id(), new StepRecord(DELIVERED, 1, Kind.STEP, result, null, null, now, now));
    return end(task, TaskStatus.SUCCESS, result, null);
  }

  /**
   * Any number of tasks may wait for a map, so each looks for itself, and the more rarely the
   * longer it waits.
   */
  private @Nullable TaskUpdate awaitMap(StoredTask task, UUID id, boolean cancels) {
    List<UUID> parts = cancels ? tables.uncancelledParts(id, MAX_CANCELLED_AT_ONCE) : List.of();
    if (!parts.isEmpty()) {
      tables.cancel(parts, now);
    }
    TaskGroup map =
        tables
            .group(id)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "no map has the id %s, or it finished too long ago".formatted(id)));
    if (map.isFinished()) {
      return end(
          task, TaskStatus.SUCCESS, JsonMapper.shared().writeValueAsString(map.status()), null);
    }
    long pause =
        parts.isEmpty() ? Duration.between(task.submittedAt(), now).dividedBy(20).toMillis() : 0;
    tables.released(
        StepMachine.waiting(
            task,
            new StepState.Wait(StoredMap.AWAITED, null, null, 0),
            now.plusMillis(Math.max(200, Math.min(30_000, pause)))));
    return null;
  }

  /** Runs the stage for the way in which a group has ended. */
  private @Nullable TaskUpdate afterGroup(StoredTask task, List<Stage> stages, UUID id) {
    TaskGroup group =
        tables
            .group(id)
            .filter(found -> found.finishedAt() != null)
            .orElseThrow(() ->
                new IllegalArgumentException("group " + id + " is not known, or has not finished"));
    if (group.parts().getOrDefault(TaskState.REVOKED, 0) > 0) {
      return end(task, TaskStatus.REVOKED, null, TaskStateMachine.CANCELLED);
    }
    boolean hasSucceeded =
        group.failed() == 0
            && group.parts().getOrDefault(TaskState.SUCCEEDED, 0)
                == group.parts().values().stream().mapToInt(Integer::intValue).sum();
    String name = hasSucceeded ? GroupEnd.THEN : GroupEnd.ON_FAILURE;
    List<Stage> chosen = stages.stream().filter(stage -> stage.names.contains(name)).toList();
    return advance(
        described(task, chosen),
        chosen,
        () -> results(group),
        hasSucceeded
            ? null
            : new TaskError(
                "GroupFailed", "not all items of group " + id + " have succeeded", null));
  }

  private String results(TaskGroup group) {
    StringJoiner values = new StringJoiner(",", "[", "]");
    for (int item = 0; item < group.items(); ) {
      List<StoredTask> parts = tables.parts(group.id(), item, PARTS_AT_ONCE);
      if (parts.isEmpty() || parts.stream().anyMatch(part -> part.result() == null)) {
        throw new IllegalArgumentException(
            "the store has removed results of the group (warren.producer.max-finished-bytes)");
      }
      for (StoredTask part : parts) {
        ExactJson.read(String.valueOf(part.result()))
            .forEach(outcome -> values.add(ExactJson.write(outcome.path("v"))));
        item += Objects.requireNonNull(part.part()).items();
      }
      if (values.length() > MOST_RESULTS) {
        throw new IllegalArgumentException(
            "the results of the group do not fit a message; use thenOnly, and read them over REST");
      }
    }
    return values.toString();
  }

  /**
   * Runs stages in turn.
   *
   * @param input what the first stage takes
   * @param failed how the task ends if all stages succeed; null for with their result
   */
  private @Nullable TaskUpdate advance(
      StoredTask task, List<Stage> stages, Supplier<String> input, @Nullable TaskError failed) {
    boolean runsAll = task.task().equals(PlanFormat.UNDO);
    Map<String, StepRecord> known = new HashMap<>();
    tables.outline(task.id()).forEach(step -> known.put(step.name(), step));
    if (known.isEmpty() && !runsAll) {
      stages.forEach(stage -> check(task, stage));
    }
    if (known.isEmpty() && runsAll && new UndoPlan(tables).awaitOthers(task, now)) {
      return null;
    }
    Supplier<String> before = input;
    TaskError failure = null;
    for (Stage stage : stages) {
      start(task, stage, before, known);
      List<StepRecord> its =
          stage.names.stream().map(name -> Objects.requireNonNull(known.get(name))).toList();
      BitSet open = new BitSet();
      its.stream().filter(step -> step.endedAt() == null).forEach(step -> open.set(step.number()));
      if (!open.isEmpty()) {
        // The members that a retry has kept began earlier.
        Instant began = Collections.max(its.stream().map(StepRecord::startedAt).toList());
        Instant deadline = stage.withinMillis == 0 ? null : began.plusMillis(stage.withinMillis);
        if (deadline != null && !deadline.isAfter(now)) {
          return end(
              task,
              TaskStatus.FAILURE,
              null,
              new TaskError(
                  "ChordError",
                  "%d of its tasks have not ended within %d ms"
                      .formatted(open.cardinality(), stage.withinMillis),
                  null));
        }
        steps.awaitChildren(task, open, open.cardinality(), deadline);
        if (runsAll && stage.names.get(0).startsWith(PlanFormat.FENCE)) {
          tables.needsRepair(task.id(), task.submittedAt().plus(UndoPlan.PATIENCE));
        }
        return null;
      }
      if (failure == null) {
        failure =
            its.stream().map(StepRecord::error).filter(Objects::nonNull).findFirst().orElse(null);
      }
      if (failure != null && !runsAll) {
        break;
      }
      before = () -> result(task, stage);
    }
    failure = failure == null ? failed : failure;
    return failure == null
        ? end(task, TaskStatus.SUCCESS, runsAll || stages.isEmpty() ? null : before.get(), null)
        : end(task, TaskStatus.FAILURE, null, failure);
  }

  /** Nothing runs of a plan with a call that would be refused later. */
  private void check(StoredTask task, Stage stage) {
    for (int i = 0; i < stage.calls.size(); i++) {
      try {
        children.read(task, task.id(), ExactJson.write(stage.calls.get(i)));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "the call of step '%s' is refused: %s".formatted(stage.names.get(i), e.getMessage()),
            e);
      }
    }
  }

  private void start(
      StoredTask task, Stage stage, Supplier<String> before, Map<String, StepRecord> known) {
    if (stage.names.stream()
        .allMatch(name -> known.containsKey(name) && !needsRestart(task, known.get(name)))) {
      return;
    }
    JsonNode first = stage.takes ? ExactJson.read(before.get()) : null;
    List<StepRecord> calls = new ArrayList<>();
    for (int i = 0; i < stage.names.size(); i++) {
      JsonNode call = stage.calls.get(i);
      if (first != null && call instanceof ObjectNode object) {
        object.withArrayProperty("args").insert(0, first);
      }
      StepRecord step =
          new StepRecord(
              stage.names.get(i),
              stage.number + i,
              Kind.CHILD,
              ExactJson.write(call),
              null,
              null,
              now,
              null);
      StepRecord earlier = known.putIfAbsent(step.name(), step);
      if (earlier == null) {
        calls.add(step);
      } else if (needsRestart(task, earlier)) {
        tables.remove(task.id(), step.name());
        known.put(step.name(), children.start(task, step, earlier.child()));
      }
    }
    children.start(task, calls).forEach(refused -> known.put(refused.name(), refused));
  }

  /**
   * A resumed undo starts each failed call once more, under its name. Only the child's id is new.
   * So does a retry with the failed children that it has inherited.
   */
  private static boolean needsRestart(StoredTask task, StepRecord step) {
    return step.kind() == Kind.ATTEMPT
        || (task.steps().durable().round() > 0
            && step.error() != null
            && !StepRecord.childId(task.scope(), step.name()).equals(step.child()));
  }

  private String result(StoredTask task, Stage stage) {
    if (stage.isGroup && tables.bytes(task.id(), stage.names) > MOST_RESULTS) {
      throw new IllegalArgumentException(
          "the results of the group have more than %d bytes; keep the data elsewhere, and return its address"
              .formatted(MOST_RESULTS));
    }
    String values =
        tables.steps(task.id(), stage.names).stream()
            .sorted(Comparator.comparingInt(StepRecord::number))
            .map(step -> String.valueOf(step.value()))
            .collect(Collectors.joining(","));
    return stage.isGroup ? "[" + values + "]" : values;
  }

  private TaskUpdate end(
      StoredTask task, TaskStatus status, @Nullable String result, @Nullable TaskError error) {
    return TaskUpdate.decided(task.id(), status, result, error, task.attempts() + 1, now);
  }

  private static List<Stage> stages(JsonNode plan) {
    List<Stage> stages = new ArrayList<>();
    Set<String> used = new HashSet<>();
    for (JsonNode stage : plan) {
      boolean isGroup = stage.path("calls").isArray();
      if (isGroup == stage.has("call") || !MEMBERS.containsAll(stage.propertyNames())) {
        throw new IllegalArgumentException(
            "stage %d must have 'call' or a list 'calls', and may have 'takes', 'name' and 'within'"
                .formatted(stages.size() + 1));
      }
      String name =
          StepRecord.requireName(
              "stage", stage.path("name").asString(String.valueOf(stages.size() + 1)));
      List<JsonNode> calls =
          isGroup ? List.copyOf(stage.path("calls").values()) : List.of(stage.path("call"));
      List<String> names =
          IntStream.range(0, calls.size())
              .mapToObj(i -> isGroup ? name + "[" + i + "]" : name)
              .toList();
      stages.add(
          new Stage(
              names,
              calls,
              used.size() + 1,
              isGroup,
              stage.path("takes").asBoolean(false),
              Math.max(0, Math.min(OptionRules.YEAR * 1000, stage.path("within").asLong(0)))));
      if (!names.stream().allMatch(used::add) || used.size() > StepRecord.MOST) {
        throw new IllegalArgumentException(
            "a workflow has at most %d calls, and its stages have different names"
                .formatted(StepRecord.MOST));
      }
    }
    return stages;
  }
}
