package dev.warren.engine.durable;

import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Starts the children of a task, with what they inherit. Within one transaction; not thread-safe.
 */
record ChildCalls(StepTables tables, StepMachine.CallRules calls, Instant now) {
  /** Starts the children that have not begun, and returns the steps of those that are refused. */
  List<StepRecord> start(StoredTask parent, List<StepRecord> children) {
    Map<String, StepRecord> known = new HashMap<>();
    tables
        .steps(parent.id(), children.stream().map(StepRecord::name).toList())
        .forEach(step -> known.put(step.name(), step));
    Map<String, StepRecord> firstTries = new HashMap<>();
    List<StepRecord> refused = new ArrayList<>();
    ChildRetries retries = new ChildRetries(tables, now);
    for (StepRecord call : children) {
      StepRecord step = known.get(call.name());
      if (step == null || step.kind() == Kind.ATTEMPT) {
        UUID previous = step == null ? null : step.child();
        if (step != null) {
          tables.remove(parent.id(), call.name());
        }
        step = start(parent, call, previous);
        known.put(call.name(), step);
        if (previous == null) {
          firstTries.put(call.name(), step);
        }
      }
      if (step.error() != null && step.child() == null) {
        refused.add(step);
      }
    }
    retries.linkToEarlier(parent.options().origin().retryOf(), firstTries);
    return refused;
  }

  /** Says why the next tries of children must not begin yet; null if they may. */
  @Nullable String openUndo(StoredTask parent, List<StepRecord> children) {
    if (!parent.steps().durable().holdsFailures()) {
      return null;
    }
    List<String> again =
        children.stream().filter(child -> child.tries() > 1).map(StepRecord::name).toList();
    return again.isEmpty()
        ? null
        : new OpenUndos(tables)
            .describeChildren(
                tables.steps(parent.id(), again).stream()
                    .filter(StepRecord::isFailedTryOfChild)
                    .toList(),
                true);
  }

  /** Starts a child, unless a retry of the one that has failed in its place can stand for it. */
  StepRecord start(StoredTask parent, StepRecord call, @Nullable UUID failed) {
    UUID id = StepRecord.childId(parent.scope(), call.name(), call.tries());
    ChildRetries retries = new ChildRetries(tables, now);

    StoredTask retry = retries.latest(failed);
    StepRecord step = retries.adopt(parent.id(), call, retry);
    if (step != null) {
      tables.add(parent.id(), step);
      return step;
    }
    try {
      UUID previous = retry == null ? failed : retry.id();
      NewRow row =
          retries.continuing(
              previous, labelledLike(parent, read(parent, id, String.valueOf(call.value()))));
      // An undo must know whether the child runs. A workflow by itself has no undo.
      boolean claims =
          row.task().options().origin().retryOf() == null // else it is durable, and claims anyway
              && !PlanFormat.is(row.task().task())
              && (!PlanFormat.is(parent.task()) || parent.steps().parent() != null);
      tables.add(StepEnds.childOf(parent.id(), call.name(), row, claims));
      if (previous != null) { // so that no requeue or retry runs the failed one as well
        tables.retried(previous, id);
      }
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, null, id, now, null);
    } catch (IllegalArgumentException e) {
      TaskError why = new TaskError(IntakeFormat.REFUSED, String.valueOf(e.getMessage()), null);
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, why, null, now, now);
    }
    step = step.asTry(call.tries());
    tables.add(parent.id(), step);
    return step;
  }

  /** A task has the labels of the one that starts it, except where it has its own value. */
  static NewRow labelledLike(StoredTask parent, NewRow row) {
    SortedMap<String, String> labels = new TreeMap<>(parent.options().labels());
    labels.putAll(row.task().options().labels());
    return row.with(row.task().options().with(draft -> draft.labels = labels));
  }

  /** Reads a call with what it inherits: the parent's queue, headers and trace. */
  NewRow read(StoredTask parent, UUID id, String call) {
    if (!(ExactJson.read(call) instanceof ObjectNode entry)) {
      throw new IllegalArgumentException("a call must be a JSON object");
    }
    entry.putIfAbsent("queue", entry.stringNode(parent.queue()));
    String trace = parent.options().origin().traceParent();
    if (trace != null) {
      entry.putIfAbsent(TraceHeaders.PARENT, entry.stringNode(trace));
    }
    String headers = parent.options().headers();
    if (headers != null
        && isObjectOrAbsent(entry.path("options"))
        && isObjectOrAbsent(entry.at("/options/headers"))) {
      ObjectNode own = entry.withObjectProperty("options").withObjectProperty("headers");
      ExactJson.read(headers)
          .forEachEntry((name, value) -> {
            if (CustomHeaders.isFree(name)) {
              own.putIfAbsent(name, value);
            }
          });
    }
    if (parent.task().equals(PlanFormat.WORKFLOW) && isObjectOrAbsent(entry.path("options"))) {
      ofEachAttempt(parent.options())
          .forEachEntry(entry.withObjectProperty("options")::putIfAbsent);
    }
    NewRow row = calls.read(id, entry, now);
    if (row.task().options().flow().mayBeDuplicate()) {
      throw new IllegalArgumentException(
          "the call belongs to one task, so it cannot be unique or debounced");
    }
    if (isInsideAnUndoOfItsKey(parent, row.task())) {
      entry.withObjectProperty("options").remove("inOrder");
      return calls.read(id, entry, now);
    }
    if (PlanFormat.is(parent.task()) && haveOneOrder(parent, row.task())) {
      throw new IllegalArgumentException(
          "a member would wait for ever for the ordered key of its workflow; give inOrder to only one of them");
    }
    return row;
  }

  static boolean haveOneOrder(StoredTask one, StoredTask other) {
    Flow first = one.options().flow();
    Flow second = other.options().flow();
    return first.order() != Flow.Order.NONE
        && second.order() != Flow.Order.NONE
        && first.key().equals(second.key())
        && one.queue().equals(other.queue());
  }

  /**
   * An undo runs while its task, or an ancestor, holds the key. So it must not wait for that key.
   */
  private boolean isInsideAnUndoOfItsKey(StoredTask parent, StoredTask child) {
    boolean isUndo = false;
    for (StoredTask above = child.options().flow().order() == Flow.Order.NONE ? null : parent;
        above != null;
        above = StepEnds.parentOf(above, tables)) {
      if (isUndo && haveOneOrder(above, child)) {
        return true;
      }
      isUndo |= above.task().equals(PlanFormat.UNDO);
    }
    return false;
  }

  /** A workflow has no attempts of its own, so these options are the defaults of its members. */
  private static ObjectNode ofEachAttempt(TaskOptions workflow) {
    ObjectNode options = JsonMapper.shared().valueToTree(workflow.more().withFromJava(null));
    options.put("priority", workflow.priority()).put("maxRetries", workflow.maxRetries());
    options
        .put("softTimeLimit", IntakeFormat.seconds(workflow.softTimeLimit()))
        .put("timeLimit", IntakeFormat.seconds(workflow.timeLimit()));
    Flow flow = workflow.flow();
    options.put("cost", flow.cost());
    if (!flow.limits().isEmpty()) {
      flow.limits().forEach(options.putArray("limits")::add);
      if (!flow.key().isEmpty()) { // a limit counts by key
        options.put("key", flow.key()).put("weight", flow.weight());
      }
    }
    return options.removeNulls();
  }

  private static boolean isObjectOrAbsent(JsonNode node) {
    return node.isObject() || node.isMissingNode();
  }
}
