package dev.warren.engine.durable;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.durable.StepTables.Held;
import dev.warren.engine.durable.StepTables.Received;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.step.ChildTry;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.RunClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the requests of runs, and signals, within one transaction. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A claim is granted if it names the task's life, its dispatch is current and its
 *       turn the highest so far, or if its run is the owner already.
 *   <li><b>I2</b> Only the owner adds steps. The first step of a name stays, unless it has failed.
 *   <li><b>I3</b> A suspension raises the dispatch, so that no earlier message can claim. The same
 *       transaction looks for signals and children that are there already.
 *   <li><b>I4</b> Signal or time-out is decided once, under the task's lock, and stored as a step.
 * </ol>
 *
 * {@link StepEnds} has the rules for tasks that end, and {@link PlanMachine} for those that the
 * engine runs itself.
 */
public final class StepMachine {
  private static final long MOST_SIGNAL_BYTES = 16L * 1024 * 1024;
  private static final int LARGEST_IN_AN_ANSWER = 128 * 1024;

  /** In characters, each of which takes at most three bytes of an answer. */
  private static final int SLICE = 128 * 1024;

  /** Applies the rules of all doors to the call of a child. */
  public interface CallRules {
    /**
     * Returns the task of an entry.
     *
     * @throws IllegalArgumentException with the reason why it is refused
     */
    NewRow read(UUID id, ObjectNode entry, Instant now);

    /**
     * Learns what {@link #read} needs to know of a call or a plan. May block: call it before the
     * transaction.
     */
    default void prepare(JsonNode calls) {}
  }

  /** What has become of a signal. */
  public enum Signalled {
    ACCEPTED,
    /** A signal with this key was accepted before. */
    REPEATED,
    NO_SUCH_TASK,
    FINISHED,
    PART_OF_GROUP,
    TOO_MANY
  }

  private final StepTables tables;
  private final CallRules calls;
  private final Instant now;
  private Predicate<String> isOlderWorker = name -> true;
  private final Map<UUID, Held> held = new HashMap<>();

  public StepMachine(StepTables tables, CallRules calls, Instant now) {
    this.tables = tables;
    this.calls = calls;
    this.now = now;
  }

  /** Sets which workers may claim without a life, because their release knows none. */
  public StepMachine trusting(Predicate<String> olderWorkers) {
    isOlderWorker = olderWorkers;
    return this;
  }

  /** Returns the answers in the order of the requests. */
  public List<StepAnswer> answer(List<StepRequest> requests) {
    tables
        .lock(requests.stream().map(request -> StoreIds.inStore(request.task())).toList())
        .forEach(row -> held.put(row.task().id(), row));
    return requests.stream().map(this::answer).toList();
  }

  private StepAnswer answer(StepRequest request) {
    Held row = held.get(StoreIds.inStore(request.task()));
    if (row == null) {
      return request.claim() != null
              && !Objects.equals(request.claim().life(), Life.NONE)
              && request.claim().life() != null
          ? StepAnswer.of(Verdict.RELEASED) // its message names this store, which has deleted it
          : StepAnswer.of(
              Verdict.UNFIT,
              "the store behind this worker's warren.intake does not have the task; set warren.intake as in the task's engine");
    }
    StoredTask task = row.task();
    boolean isOwner = request.run().equals(task.steps().run().owner());
    if (task.state().isFinished()
        || !StoreIds.inMessage(task.id(), task.generation()).equals(request.task())
        || (!isOwner && request.verb() != StepRequest.Verb.CLAIM)) {
      return StepAnswer.of(Verdict.RELEASED);
    }
    return switch (request.verb()) {
      case CLAIM -> claim(row, request.run(), Objects.requireNonNull(request.claim()));
      case PAGE, COMMIT -> {
        yield paged(task, verdict(row), null, page(task, request.names().get(0)));
      }
      case WRITE ->
          new StepAnswer(
              verdict(row),
              null,
              List.of(),
              false,
              null,
              null,
              tables.write(task.id(), request.run(), Objects.requireNonNull(request.writing())));
      case SLICE -> slice(verdict(row), value(tables, task, request), request);
      case RECORD -> record(remarked(task, request), row.isCancelled(), request);
      case SUSPEND, RACE, DECLINE ->
          row.isCancelled()
              ? StepAnswer.of(Verdict.CANCELLED)
              : suspend(remarked(task, request), request);
      case CONTINUE ->
          row.isCancelled()
              ? StepAnswer.of(Verdict.CANCELLED)
              : continueAs(remarked(task, request), request);
    };
  }

  static StepAnswer paged(
      StoredTask task,
      Verdict verdict,
      StepAnswer.@Nullable Grant grant,
      StepTables.StepPage page) {
    return new StepAnswer(
        verdict, grant, light(task, page.steps()), page.hasMore(), null, page.loose(), null);
  }

  /** Leaves large values out, unless the worker is too old to ask for slices. */
  private static List<StepRecord> light(StoredTask task, List<StepRecord> steps) {
    return task.steps().durable().code() == null
        ? steps
        : steps.stream()
            .map(
                step ->
                    StepRecord.bytes(step.value()) > LARGEST_IN_AN_ANSWER ? step.with("") : step)
            .toList();
  }

  static String value(StepTables tables, StoredTask task, StepRequest slice) {
    return tables.steps(task.id(), slice.names().subList(0, 1)).stream()
        .map(step -> String.valueOf(step.value()))
        .findFirst()
        .orElse("");
  }

  static StepAnswer slice(Verdict verdict, String value, StepRequest request) {
    int from = Math.min(value.length(), Integer.parseInt(request.names().get(1)));
    int to = Math.min(value.length(), from + SLICE);
    if (to < value.length() && Character.isLowSurrogate(value.charAt(to))) {
      to--;
    }
    return new StepAnswer(verdict, null, List.of(), to < value.length(), value.substring(from, to));
  }

  private StoredTask remarked(StoredTask before, StepRequest request) {
    StepRequest.Remarks remarks = request.remarks();
    if (remarks == null) {
      return before;
    }
    StoredTask task = remarks.tries() == null ? before : tried(before, remarks.tries());
    if (remarks.progress() == null || remarks.progress().equals(task.progress())) {
      return warned(task, remarks.warnings());
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.progress = remarks.progress();
    tables.noted(keep(draft.done()));
    return warned(draft.done(), remarks.warnings());
  }

  /** As in {@link #stamped}, a worker's clock only tells how long the tries took. */
  private StoredTask tried(StoredTask task, List<FailedTries> tries) {
    DurableState durable = task.steps().durable();
    List<FailedTries> stamped =
        tries.stream()
            .map(
                one ->
                    new FailedTries(
                        one.step(),
                        one.count(),
                        now.minus(Duration.between(one.since(), one.until()).abs()),
                        one.until(),
                        one.error()))
            .toList();
    return noted(task, task.steps().with(durable.with(durable.story().failed(stamped))));
  }

  private StoredTask warned(StoredTask task, List<String> warnings) {
    return noted(task, task.steps().with(task.steps().durable().warned(warnings)));
  }

  private StoredTask noted(StoredTask task, StepState steps) {
    if (steps.equals(task.steps())) {
      return task;
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.steps = steps;
    tables.noted(keep(draft.done()));
    return draft.done();
  }

  private void loosen(StoredTask task, StepRequest request) {
    if (request.remarks() != null) {
      tables.loosen(task.id(), request.remarks().loose());
    }
  }

  private static Verdict verdict(Held row) {
    return row.isCancelled() ? Verdict.CANCELLED : Verdict.GO_ON;
  }

  private StoredTask keep(StoredTask task) {
    held.computeIfPresent(task.id(), (id, row) -> new Held(task, row.isCancelled()));
    return task;
  }

  // --- claims ------------------------------------------------------------------------------------

  private StepAnswer claim(Held row, UUID run, RunClaim claim) {
    StoredTask task = row.task();
    if (claim.attempt() == null && !task.task().equals(claim.name())) {
      return StepAnswer.of(
          Verdict.UNFIT,
          "task %s is durable, and cannot replace another task; enqueue it instead"
              .formatted(claim.name()));
    }
    DurableState durable = task.steps().durable();
    if (claim.attempt() == null
        && claim.code() == null
        && (durable.holdsFailures() || durable.round() > 0)) {
      return StepAnswer.of(
          Verdict.SILENT, "only an upgraded worker can run this task"); // it would fail it
    }
    StepAnswer refusal = unproven(task, claim);
    if (refusal != null) {
      return refusal;
    }
    Run before = task.steps().run();
    Wait wait = before.waits();
    boolean isAsleep = task.waitsFor() != null && task.dueAt() == null;
    if (!run.equals(before.owner())) {
      boolean isOverdue =
          !task.steps().isClaimed() && claim.attempt() != null && claim.attempt() < task.attempts();
      if (isAsleep
          || isOverdue
          || claim.ticket().dispatch() != task.steps().current()
          || claim.ticket().turn() <= before.turn()) {
        return StepAnswer.of(Verdict.RELEASED);
      }
      if (wait != null && wait.step() != null) { // only its deadline has published this dispatch
        endWait(task.id(), wait.step(), null);
      }
      tables.claimed(keep(claimed(task, run, claim)));
    }
    StoredTask owned = Objects.requireNonNull(held.get(task.id())).task();
    return paged(owned, verdict(row), grant(owned), page(task, ""));
  }

  static StepAnswer.Grant grant(StoredTask task) {
    return new StepAnswer.Grant(
        task.queue(),
        task.attempts(),
        task.retries() - task.steps().durable().retriesBefore(),
        task.options().maxRetries(),
        task.steps().run().forgiven(),
        task.scope().equals(task.id()) ? null : task.scope());
  }

  private StepTables.StepPage page(StoredTask task, String after) {
    return task.steps().isDurable()
        ? tables.page(task.id(), after)
        : new StepTables.StepPage(List.of(), false);
  }

  /**
   * Returns the answer to a claim that does not prove that it has the task's message; else null.
   */
  private @Nullable StepAnswer unproven(StoredTask task, RunClaim claim) {
    if (task.life() != null && claim.life() == null) {
      // Such a worker derives ids and keys from the task's id, whatever earlier runs have used.
      boolean fits = !task.mayHaveForerunner() || !task.steps().isClaimed() || task.attempts() == 0;
      return fits && isOlderWorker.test(claim.worker())
          ? null
          : StepAnswer.of(Verdict.SILENT, "only an upgraded worker can run this task");
    }
    if (task.hasLife(claim.life())) {
      return null;
    }
    boolean isOfOlderEngine =
        Objects.equals(claim.life(), Life.NONE)
            && claim.ticket().dispatch() == task.steps().current()
            && task.steps().run().owner() == null
            && task.waitsFor() == null;
    boolean isDue = task.dueAt() == null || !task.dueAt().isAfter(now);
    if (isOfOlderEngine && isDue && task.state() != TaskState.STARTED) {
      tables.released(keep(woken(task, now))); // it is published again, with its life
    }
    return StepAnswer.of(Verdict.RELEASED);
  }

  /** A run after a wait goes on with the same attempt. */
  private static StoredTask claimed(StoredTask task, UUID run, RunClaim claim) {
    Run before = task.steps().run();
    boolean isNew = task.attempts() == 0 || task.state() == TaskState.RETRYING;
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.STARTED;
    draft.attempts =
        claim.attempt() != null
            ? Math.max(task.attempts(), claim.attempt())
            : task.attempts() + (isNew ? 1 : 0) + Math.max(0, claim.losses() - before.losses());
    draft.progress =
        claim.attempt() == null || draft.attempts == task.attempts() ? task.progress() : null;
    draft.life = claim.life() == null && task.mayHaveForerunner() ? null : task.life();
    draft.worker = TaskStateMachine.shortened(claim.worker(), TaskStateMachine.LONGEST_NAME);
    draft.startedAt = TaskStateMachine.timestamp(claim.at());
    draft.dueAt = null;
    draft.error = null;
    DurableState durable = task.steps().durable().runBy(claim.code());
    draft.steps =
        new StepState(
            task.steps().current(),
            new Run(claim.ticket().turn(), run, claim.losses(), before.forgiven(), null),
            task.steps().parent(),
            claim.attempt() != null,
            claim.attempt() == null
                ? durable.with(durable.story().after(task.startedAt()))
                : durable);
    return draft.done();
  }

  private void endWait(UUID task, String name, @Nullable String value) {
    tables.end(task, new StepRecord(name, 0, Kind.SIGNAL, value, null, null, now, now));
  }

  // --- steps -------------------------------------------------------------------------------------

  private StepAnswer record(StoredTask task, boolean isCancelled, StepRequest request) {
    List<StepRecord> children =
        request.steps().stream().filter(step -> step.kind() == Kind.CHILD).toList();
    if (isCancelled && !children.isEmpty()) {
      return StepAnswer.of(Verdict.CANCELLED);
    }
    Verdict verdict = isCancelled ? Verdict.CANCELLED : Verdict.GO_ON;
    String wrongUndo =
        request.steps().stream()
            .filter(step -> step.kind() == Kind.UNDO)
            .map(step -> undoRefusal(task, step))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (wrongUndo != null && task.steps().durable().holdsFailures()) {
      return StepAnswer.of(verdict, wrongUndo);
    }
    request.names().forEach(name -> tables.removeFailed(task.id(), name));
    request.steps().stream()
        .filter(step -> step.kind() != Kind.CHILD)
        .forEach(step -> tables.add(task.id(), stamped(step)));
    StoredTask warned = wrongUndo == null ? task : warned(task, List.of(wrongUndo));
    if (request.advances()) {
      advanced(warned);
    }
    List<StepRecord> refused = children.isEmpty() ? List.of() : start(task, children);
    loosen(task, request);
    return new StepAnswer(verdict, null, refused, false, wrongUndo);
  }

  private @Nullable String undoRefusal(StoredTask task, StepRecord undo) {
    try {
      read(task, task.id(), String.valueOf(undo.value()));
      return null;
    } catch (IllegalArgumentException e) {
      return "the call of undo '%s' is refused: %s".formatted(undo.name(), e.getMessage());
    }
  }

  /** The task goes on under its id, with its options and its untaken signals. */
  private StepAnswer continueAs(StoredTask task, StepRequest request) {
    try {
      tables.restart(
          task.id(), read(task, task.id(), String.valueOf(request.steps().get(0).value())));
    } catch (IllegalArgumentException e) {
      return StepAnswer.of(Verdict.GO_ON, "the call of continueAs is refused: " + e.getMessage());
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.steps = task.steps().next(null).with(task.steps().durable().continued(task.retries()));
    tables.released(keep(woken(draft.done(), now)));
    return StepAnswer.of(Verdict.RELEASED);
  }

  /** A worker's clock only tells how long a step took. */
  private StepRecord stamped(StepRecord step) {
    Instant ended = step.endedAt();
    Duration took = ended == null ? Duration.ZERO : Duration.between(step.startedAt(), ended);
    return new StepRecord(
        step.name(),
        step.number(),
        step.kind(),
        step.value(),
        step.error(),
        null,
        took.isNegative() ? now : now.minus(took),
        ended == null ? null : now);
  }

  /** Lost workers and retries count only since the last new step. */
  private StoredTask advanced(StoredTask task) {
    Run run = task.steps().run();
    return noted(
        task,
        task.steps()
            .with(new Run(run.turn(), run.owner(), run.losses(), run.losses(), null))
            .with(task.steps().durable().advanced(task.retries())));
  }

  /** Starts the children that have no step yet, and returns the steps of those that are refused. */
  List<StepRecord> start(StoredTask parent, List<StepRecord> children) {
    Map<String, StepRecord> known = new HashMap<>();
    tables
        .steps(parent.id(), children.stream().map(StepRecord::name).toList())
        .forEach(step -> known.put(step.name(), step));
    Set<String> recorded = Set.copyOf(known.keySet());
    List<StepRecord> refused = new ArrayList<>();
    ChildRetries retries = new ChildRetries(tables, now);
    for (StepRecord call : children) {
      StepRecord step =
          known.computeIfAbsent(
              call.name(), name -> start(parent, call, retries.previousTry(parent.id(), name)));
      if (step.error() != null && step.child() == null) {
        refused.add(step);
      }
    }
    known.keySet().removeIf(name -> recorded.contains(name) || ChildTry.of(name).number() > 1);
    retries.linkToEarlier(parent, known);
    return refused;
  }

  /** Starts a child, unless a retry of the one that has failed in its place can stand for it. */
  StepRecord start(StoredTask parent, StepRecord call, @Nullable UUID failed) {
    UUID id = StepRecord.childId(parent.scope(), call.name());
    ChildRetries retries = new ChildRetries(tables, now);

    StoredTask retry = retries.latest(failed);
    StepRecord step = retries.adopt(parent.id(), call, retry);
    if (step != null) {
      tables.add(parent.id(), step);
      return step;
    }
    try {
      NewRow row = read(parent, id, String.valueOf(call.value()));
      // An undo must know whether the child runs. A workflow by itself has no undo.
      boolean claims =
          !PlanFormat.is(row.task().task())
              && (!PlanFormat.is(parent.task()) || parent.steps().parent() != null);
      UUID previous = retry == null ? failed : retry.id();
      row = ChildRetries.continuing(previous, labelledLike(parent, row));
      tables.add(StepEnds.childOf(parent.id(), call.name(), row, claims));
      if (previous != null) { // so that no requeue or retry runs the failed one as well
        tables.retried(previous, id);
      }
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, null, id, now, null);
    } catch (IllegalArgumentException e) {
      TaskError why = new TaskError(IntakeFormat.REFUSED, String.valueOf(e.getMessage()), null);
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, why, null, now, now);
    }
    tables.add(parent.id(), step);
    return step;
  }

  /** A task has the labels of the one that starts it, except where it has its own value. */
  private static NewRow labelledLike(StoredTask parent, NewRow row) {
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
          .forEachEntry(
              (name, value) -> {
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

  private static boolean haveOneOrder(StoredTask one, StoredTask other) {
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
    ObjectNode options = JsonMapper.shared().valueToTree(workflow.more());
    options.put("priority", workflow.priority()).put("maxRetries", workflow.maxRetries());
    options
        .put("softTimeLimit", IntakeFormat.seconds(workflow.softTimeLimit()))
        .put("timeLimit", IntakeFormat.seconds(workflow.timeLimit()));
    Flow flow = workflow.flow();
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

  // --- waits -------------------------------------------------------------------------------------

  private StepAnswer suspend(StoredTask task, StepRequest request) {
    Condition condition = Objects.requireNonNull(request.condition());
    BitSet children = Condition.numbers(Objects.requireNonNullElse(condition.children(), ""));
    refuseChildrenOfItsKey(task, children);
    if (request.steps().isEmpty()) {
      awaitChildren(task, children, condition.needed(), null);
      return StepAnswer.of(Verdict.RELEASED);
    }
    boolean declines = request.verb() == StepRequest.Verb.DECLINE;
    if (!declines) {
      request.names().forEach(name -> tables.removeFailed(task.id(), name));
    }
    StepRecord asked = request.steps().get(0);
    StepRecord before =
        tables.steps(task.id(), List.of(asked.name())).stream().findFirst().orElse(null);
    Instant since = now;
    if (before != null
        && declines
        && Hash.of(String.valueOf(before.value())).hex().equals(request.names().get(0))) {
      setAside(task, before, condition, asked.error());
      since = before.startedAt();
    } else if (before != null) { // the answer was lost, or the message of the wait's deadline
      endWait(
          task.id(),
          before.name(),
          before.endedAt() == null && condition.racesSeveral()
              ? arrived(task, before, condition, children)
              : null);
      return new StepAnswer(
          Verdict.GO_ON,
          null,
          light(task, tables.steps(task.id(), List.of(before.name()))),
          false,
          null);
    }
    StepRecord step =
        new StepRecord(
            asked.name(), asked.number(), asked.kind(), asked.value(), null, null, since, null);
    Instant deadline =
        condition.millis() == null ? condition.until() : since.plusMillis(condition.millis());
    String value = arrived(task, step, condition, children);
    boolean isOver = value != null || (deadline != null && !deadline.isAfter(now));
    StepRecord kept = isOver ? step.ended(value, null, now) : step;
    tables.add(task.id(), kept);
    loosen(task, request);
    StoredTask advanced = advanced(task);
    if (isOver) {
      return new StepAnswer(Verdict.GO_ON, null, light(task, List.of(kept)), false, null);
    }
    tables.released(
        keep(
            waiting(
                advanced,
                new Wait(
                    step.name(),
                    condition.signal(),
                    condition.children(),
                    condition.needed(),
                    condition.signals()),
                deadline)));
    return StepAnswer.of(Verdict.RELEASED);
  }

  /** The value of a wait whose signal or child is there already; else null. */
  private @Nullable String arrived(
      StoredTask task, StepRecord step, Condition condition, BitSet children) {
    Set<String> names =
        condition.signal() != null
            ? Set.of(condition.signal())
            : condition.signals() == null ? Set.of() : condition.signals().keySet();
    Received signal = names.isEmpty() ? null : tables.takeSignal(task.id(), names);
    if (signal != null) {
      return condition.racesSeveral()
          ? step.wonBySignal(signal.name(), signal.value())
          : step.marked(signal.value());
    }
    return children.isEmpty()
        ? null
        : tables.outline(task.id()).stream()
            .filter(child -> children.get(child.number()) && child.endedAt() != null)
            .min(Comparator.comparing(child -> Objects.requireNonNull(child.endedAt())))
            .map(StepRecord::asWinner)
            .orElse(null);
  }

  private void setAside(
      StoredTask task, StepRecord wait, Condition condition, @Nullable TaskError why) {
    String value = String.valueOf(wait.value());
    String reason = why == null ? "" : why.message();
    JsonNode won = ExactJson.read(value);
    tables.setAside(
        task.id(),
        condition.signal() != null
            ? new Received(condition.signal(), value, reason)
            : new Received(
                won.path("signal").asString(""), ExactJson.write(won.path("value")), reason));
    tables.remove(task.id(), wait.name());
  }

  /** A task keeps its ordered key while it waits, so a child with that key would never begin. */
  private void refuseChildrenOfItsKey(StoredTask task, BitSet awaited) {
    if (awaited.isEmpty() || task.options().flow().order() == Flow.Order.NONE) {
      return;
    }
    Map<UUID, StepRecord> open = new HashMap<>();
    tables.outline(task.id()).stream()
        .filter(step -> awaited.get(step.number()) && step.endedAt() == null)
        .forEach(step -> open.put(step.child(), step));
    TaskError why =
        new TaskError(
            IntakeFormat.REFUSED,
            "the child would wait for ever for the ordered key of its parent; give inOrder to only one of them",
            null);
    for (StoredTask child : tables.find(open.keySet())) {
      if (haveOneOrder(task, child)) {
        tables.end(task.id(), Objects.requireNonNull(open.get(child.id())).ended(null, why, now));
        tables.cancel(List.of(child.id()), now);
      }
    }
  }

  /** Lets a task wait until so many of these children have ended, or until a deadline. */
  void awaitChildren(StoredTask task, BitSet numbers, int needed, @Nullable Instant deadline) {
    long ended =
        tables.outline(task.id()).stream()
            .filter(step -> numbers.get(step.number()) && step.endedAt() != null)
            .count();
    StoredTask asleep =
        waiting(
            task, new Wait(null, null, Condition.text(numbers), (int) (needed - ended)), deadline);
    tables.released(keep(ended < needed ? asleep : woken(asleep, now)));
  }

  /** Returns a task that waits. */
  public static StoredTask waiting(StoredTask task, Wait wait, @Nullable Instant deadline) {
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.SCHEDULED;
    draft.dueAt = deadline == null ? null : DatabaseTime.micros(deadline);

    draft.steps = task.steps().next(wait);
    return draft.done();
  }

  /** Returns a task whose wait is over. No message has its dispatch yet. */
  static StoredTask woken(StoredTask task, Instant now) {
    TaskBuilder draft = new TaskBuilder(task);
    draft.state = TaskState.QUEUED;
    draft.dueAt = now;
    draft.steps = task.steps().with(Run.NONE);
    return draft.done();
  }

  // --- signals -----------------------------------------------------------------------------------

  /**
   * Gives a signal to a task.
   *
   * @param key the same if the request is repeated
   * @param value JSON text
   * @throws IllegalArgumentException if name or value cannot be a signal's
   */
  public Signalled signal(UUID id, UUID key, String name, String value) {
    requireSignal(name, value);
    List<Held> found = tables.lock(List.of(id));
    if (found.isEmpty()) {
      return Signalled.NO_SUCH_TASK;
    }
    StoredTask task = found.get(0).task();
    StepTables.Inbox inbox = tables.inbox(id, key);
    if (inbox.hasKey()) {
      return Signalled.REPEATED;
    }
    if (task.state().isFinished() || task.part() != null) {
      return task.part() == null ? Signalled.FINISHED : Signalled.PART_OF_GROUP;
    }
    Wait wait = task.waitsFor();
    if (wait != null && wait.awaitedSignals().contains(name) && isInTime(task, now)) {
      tables.addSignal(id, key, inbox.next(), name, null);
      StepRecord step = tables.steps(id, List.of(Objects.requireNonNull(wait.step()))).get(0);
      endWait(
          id,
          step.name(),
          wait.signal() == null ? step.wonBySignal(name, value) : step.marked(value));
      tables.released(woken(task, now));
    } else if (inbox.signals() >= StepRecord.MOST || inbox.bytes() >= MOST_SIGNAL_BYTES) {
      return Signalled.TOO_MANY;
    } else {
      tables.addSignal(id, key, inbox.next(), name, value);
    }
    return Signalled.ACCEPTED;
  }

  static void requireSignal(String name, String value) {
    StepRecord.requireName("signal", name);
    if (value.equals("null")
        || value.isEmpty()
        || StepRecord.bytes(value) > StepRecord.MOST_BYTES) {
      throw new IllegalArgumentException(
          "a signal needs a value of at most %d bytes that is not null, such as true"
              .formatted(StepRecord.MOST_BYTES));
    }
  }

  /** Whether the deadline of a task's wait has not passed. */
  static boolean isInTime(StoredTask task, Instant now) {
    return task.dueAt() == null || task.dueAt().isAfter(now);
  }

  /**
   * Returns the task that holds a unique key, or null.
   *
   * @param carrier the task that carries the signal
   * @param start the call that takes the key if it is free, or null
   * @param id for the task of that call
   * @throws IllegalArgumentException if the call is refused, or has another key
   */
  @Nullable UUID receiver(
      StoredTask carrier, String task, String key, @Nullable JsonNode start, UUID id) {
    if (start == null) {
      return tables.holder(task, key).orElse(null);
    }
    if (!(start instanceof ObjectNode entry)) {
      throw new IllegalArgumentException("a call must be a JSON object");
    }
    NewRow row = calls.read(id, entry, now);
    Flow.Uniqueness unique = row.task().options().flow().unique();
    if (unique == null || !key.equals(unique.key()) || !task.equals(row.task().task())) {
      throw new IllegalArgumentException(
          "the call that starts the receiver must have its name and its unique key");
    }
    return tables.find(List.of(id)).isEmpty() ? tables.addUnique(labelledLike(carrier, row)) : id;
  }

  /** Says why a signal was not accepted; null if it was. */
  public static @Nullable String refusal(Signalled outcome) {
    return switch (outcome) {
      case ACCEPTED, REPEATED -> null;
      case NO_SUCH_TASK -> "no task has this id, or it finished too long ago";
      case FINISHED -> "the task has finished, and takes no more signals";
      case PART_OF_GROUP -> "a part of a group takes no signals";
      case TOO_MANY ->
          "the task has got %d signals, or has %d bytes of them that no wait has taken"
              .formatted(StepRecord.MOST, MOST_SIGNAL_BYTES);
    };
  }
}
