package dev.warren.engine.durable;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.durable.StepTables.Held;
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
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.celery.CustomHeaders;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        StepTables.StepPage page = page(task, request.names().get(0));
        yield new StepAnswer(verdict(row), null, page.steps(), page.hasMore(), null);
      }
      case RECORD -> record(row, request);
      case SUSPEND -> row.isCancelled() ? StepAnswer.of(Verdict.CANCELLED) : suspend(task, request);
    };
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
    StepAnswer refusal = unproven(task, claim);
    if (refusal != null) {
      return refusal;
    }
    Run before = task.steps().run();
    Wait wait = before.waits();
    boolean isAsleep = task.waitsFor() != null && task.dueAt() == null;
    if (!run.equals(before.owner())) {
      if (isAsleep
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
    StepTables.StepPage page = page(task, "");
    StepAnswer.Grant grant =
        new StepAnswer.Grant(
            owned.queue(),
            owned.attempts(),
            owned.retries(),
            owned.options().maxRetries(),
            owned.steps().run().forgiven(),
            owned.scope().equals(owned.id()) ? null : owned.scope());
    return new StepAnswer(verdict(row), grant, page.steps(), page.hasMore(), null);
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
    draft.life = claim.life() == null && task.mayHaveForerunner() ? null : task.life();
    draft.worker = TaskStateMachine.shortened(claim.worker(), TaskStateMachine.LONGEST_NAME);
    draft.startedAt = TaskStateMachine.timestamp(claim.at());
    draft.dueAt = null;
    draft.error = null;
    draft.steps =
        new StepState(
            task.steps().current(),
            new Run(claim.ticket().turn(), run, claim.losses(), before.forgiven(), null),
            task.steps().parent(),
            claim.attempt() != null);
    return draft.done();
  }

  private void endWait(UUID task, String name, @Nullable String value) {
    tables.end(task, new StepRecord(name, 0, Kind.SIGNAL, value, null, null, now, now));
  }

  // --- steps -------------------------------------------------------------------------------------

  private StepAnswer record(Held row, StepRequest request) {
    StoredTask task = row.task();
    List<StepRecord> children =
        request.steps().stream().filter(step -> step.kind() == Kind.CHILD).toList();
    if (row.isCancelled() && !children.isEmpty()) {
      return StepAnswer.of(Verdict.CANCELLED);
    }
    request.names().forEach(name -> tables.removeFailed(task.id(), name));
    request.steps().stream()
        .filter(step -> step.kind() != Kind.CHILD)
        .forEach(step -> tables.add(task.id(), stamped(step)));
    if (request.steps().stream().anyMatch(step -> step.kind() != Kind.ATTEMPT)) {
      forgive(task);
    }
    return new StepAnswer(
        verdict(row), null, children.isEmpty() ? List.of() : start(task, children), false, null);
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

  private void forgive(StoredTask task) {
    Run run = task.steps().run();
    if (run.forgiven() < run.losses()) {
      TaskBuilder draft = new TaskBuilder(task);
      draft.steps =
          task.steps().with(new Run(run.turn(), run.owner(), run.losses(), run.losses(), null));
      tables.noted(keep(draft.done()));
    }
  }

  /** Starts the children that have no step yet, and returns the steps of those that are refused. */
  List<StepRecord> start(StoredTask parent, List<StepRecord> children) {
    Map<String, StepRecord> known = new HashMap<>();
    tables
        .steps(parent.id(), children.stream().map(StepRecord::name).toList())
        .forEach(step -> known.put(step.name(), step));
    List<StepRecord> refused = new ArrayList<>();
    for (StepRecord call : children) {
      StepRecord step = known.computeIfAbsent(call.name(), name -> start(parent, call));
      if (step.error() != null && step.child() == null) {
        refused.add(step);
      }
    }
    return refused;
  }

  private StepRecord start(StoredTask parent, StepRecord call) {
    UUID id = StepRecord.childId(parent.scope(), call.name());
    StepRecord step;
    try {
      NewRow row = read(parent, id, String.valueOf(call.value()));
      tables.add(StepEnds.childOf(parent.id(), call.name(), row));
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, null, id, now, null);
    } catch (IllegalArgumentException e) {
      TaskError why = new TaskError(IntakeFormat.REFUSED, String.valueOf(e.getMessage()), null);
      step = new StepRecord(call.name(), call.number(), Kind.CHILD, null, why, null, now, now);
    }
    tables.add(parent.id(), step);
    return step;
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
          "a child belongs to one parent, so it cannot be unique or debounced");
    }
    Flow its = row.task().options().flow();
    Flow own = parent.options().flow();
    if (PlanFormat.is(parent.task())
        && its.order() != Flow.Order.NONE
        && own.order() != Flow.Order.NONE
        && its.key().equals(own.key())
        && row.task().queue().equals(parent.queue())) {
      throw new IllegalArgumentException(
          "a member would wait for ever for the ordered key of its workflow; give inOrder to only one of them");
    }
    return row;
  }

  /** A workflow has no attempts of its own, so these options are the defaults of its members. */
  private static ObjectNode ofEachAttempt(TaskOptions workflow) {
    ObjectNode options = JsonMapper.shared().valueToTree(workflow.more());
    options.put("priority", workflow.priority()).put("maxRetries", workflow.maxRetries());
    options
        .put("softTimeLimit", IntakeFormat.seconds(workflow.softTimeLimit()))
        .put("timeLimit", IntakeFormat.seconds(workflow.timeLimit()));
    if (!workflow.flow().limits().isEmpty()) {
      workflow.flow().limits().forEach(options.putArray("limits")::add);
    }
    return options.removeNulls();
  }

  private static boolean isObjectOrAbsent(JsonNode node) {
    return node.isObject() || node.isMissingNode();
  }

  // --- waits -------------------------------------------------------------------------------------

  private StepAnswer suspend(StoredTask task, StepRequest request) {
    Condition condition = Objects.requireNonNull(request.condition());
    if (condition.children() != null) {
      awaitChildren(task, Condition.numbers(condition.children()), condition.needed(), null);
      return StepAnswer.of(Verdict.RELEASED);
    }
    request.names().forEach(name -> tables.removeFailed(task.id(), name));
    StepRecord step = stamped(request.steps().get(0));
    List<StepRecord> before = tables.steps(task.id(), List.of(step.name()));
    if (!before.isEmpty()) { // the answer was lost, or the message of the wait's deadline
      endWait(task.id(), step.name(), null);
      return new StepAnswer(
          Verdict.GO_ON, null, tables.steps(task.id(), List.of(step.name())), false, null);
    }
    Instant deadline =
        condition.millis() == null ? condition.until() : now.plusMillis(condition.millis());
    String value =
        condition.signal() == null ? null : tables.takeSignal(task.id(), condition.signal());
    if (value != null || (deadline != null && !deadline.isAfter(now))) {
      StepRecord over = step.ended(value == null ? null : step.marked(value), null, now);
      tables.add(task.id(), over);
      forgive(task);
      return new StepAnswer(Verdict.GO_ON, null, List.of(over), false, null);
    }
    tables.add(task.id(), step);
    tables.released(
        keep(waiting(task, new Wait(step.name(), condition.signal(), null, 0), deadline)));
    return StepAnswer.of(Verdict.RELEASED);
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
    draft.progress = null;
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
    StepRecord.requireName("signal", name);
    if (value.equals("null")
        || value.isEmpty()
        || StepRecord.bytes(value) > StepRecord.MOST_BYTES) {
      throw new IllegalArgumentException(
          "a signal needs a value of at most %d bytes that is not null, such as true"
              .formatted(StepRecord.MOST_BYTES));
    }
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
    boolean isInTime = task.dueAt() == null || task.dueAt().isAfter(now);
    if (wait != null && name.equals(wait.signal()) && isInTime) {
      tables.addSignal(id, key, inbox.signals(), name, null);
      StepRecord step = tables.steps(id, List.of(Objects.requireNonNull(wait.step()))).get(0);
      endWait(id, step.name(), step.marked(value));
      tables.released(woken(task, now));
    } else if (inbox.signals() >= StepRecord.MOST || inbox.bytes() >= MOST_SIGNAL_BYTES) {
      return Signalled.TOO_MANY;
    } else {
      tables.addSignal(id, key, inbox.signals(), name, value);
    }
    return Signalled.ACCEPTED;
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
