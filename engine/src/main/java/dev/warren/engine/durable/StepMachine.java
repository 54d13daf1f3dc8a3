package dev.warren.engine.durable;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.durable.StepTables.Received;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StepState.Run;
import dev.warren.engine.task.StepState.Wait;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskBuilder;
import dev.warren.engine.task.TaskReads.Locked;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStory;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Continue;
import dev.warren.wire.step.StepRequest.Decline;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.Suspend;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Records steps, waits and signals within one transaction. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> Only the owner adds steps: {@link RunClaims} lets no other run through.
 *   <li><b>I2</b> The first step of a name stays, unless it has failed.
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
  private final ChildCalls childCalls;
  private final UnaryOperator<StoredTask> keep;

  public StepMachine(StepTables tables, CallRules calls, Instant now) {
    this(tables, calls, now, task -> task);
  }

  /** {@code keep} gets each changed task, for the later requests of the transaction. */
  StepMachine(StepTables tables, CallRules calls, Instant now, UnaryOperator<StoredTask> keep) {
    this.tables = tables;
    this.calls = calls;
    this.now = now;
    this.childCalls = new ChildCalls(tables, calls, now);
    this.keep = keep;
  }

  /** Answers a request to record a step, to wait or to continue. */
  StepAnswer answer(Locked row, Change request) {
    StoredTask task = remarked(row.task(), request);
    if (row.cancelRequested() && !(request instanceof RecordSteps)) {
      return new Done(true, List.of());
    }
    return switch (request) {
      case RecordSteps it -> record(task, row.cancelRequested(), it);
      case Continue it -> continueAs(task, it);
      case Suspend it -> suspend(task, it, it.condition());
      case Decline it -> suspend(task, it, it.condition());
    };
  }

  private StoredTask remarked(StoredTask before, Change request) {
    Remarks remarks = request.remarks();
    StoredTask task =
        remarks.tries() == null || remarks.tries().isEmpty()
            ? before
            : tried(before, remarks.tries());
    DurableState durable = task.steps().durable();
    TaskStory story = durable.story();
    story = story.repaired(story.repair().recorded(request.steps(), remarks.later()));
    if (!story.equals(durable.story())) {
      task = noted(task, task.steps().with(durable.with(story)));
    }
    if (remarks.progress() == null || remarks.progress().equals(task.progress())) {
      return warned(task, remarks.warnings());
    }
    TaskBuilder draft = new TaskBuilder(task);
    draft.progress = remarks.progress();
    tables.noted(keep.apply(draft.done()));
    return warned(draft.done(), remarks.warnings());
  }

  /** As in {@link #stamped}, a worker's clock only tells how long the tries took. */
  private StoredTask tried(StoredTask task, List<FailedTries> tries) {
    DurableState durable = task.steps().durable();
    List<FailedTries> stamped =
        tries.stream()
            .map(one ->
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
    StoredTask changed = task.with(steps);
    tables.noted(keep.apply(changed));
    return changed;
  }

  private void loosen(StoredTask task, Change request) {
    if (!request.remarks().equals(Remarks.NONE)) {
      tables.loosen(task.id(), request.remarks().loose());
    }
  }

  // --- steps -------------------------------------------------------------------------------------

  private StepAnswer record(StoredTask task, boolean isCancelled, RecordSteps request) {
    List<StepRecord> children =
        request.steps().stream().filter(step -> step.kind() == Kind.CHILD).toList();
    if (isCancelled && !children.isEmpty()) {
      return new Done(true, List.of());
    }
    String wrongUndo =
        request.steps().stream()
            .filter(step -> step.kind() == Kind.UNDO)
            .map(step -> undoRefusal(task, step))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (wrongUndo != null) {
      return new Refused(isCancelled, wrongUndo);
    }
    String openUndo = childCalls.openUndo(task, children);
    if (openUndo != null) {
      return new Refused(
          isCancelled,
          "a child cannot run again yet: %s. Then resume this task. To give an undo up, cancel it and retry its task from a step"
              .formatted(openUndo));
    }
    Map<String, StepRecord> replaced = new HashMap<>();
    if (request.steps().stream().anyMatch(step -> step.error() != null)) {
      tables.steps(task.id(), request.replaced()).forEach(step -> replaced.put(step.name(), step));
    }
    List<StepRecord> own =
        request.steps().stream()
            .filter(step -> step.kind() != Kind.CHILD)
            .filter(step -> !step.isFailedTryOfChild())
            .map(step -> keepingTimes(stamped(step), replaced.get(step.name())))
            .toList();
    own.stream()
        .map(StepRecord::name)
        .filter(request.replaced()::contains)
        .forEach(name -> tables.removeFailed(task.id(), name));
    tables.repeatChildren(
        task.id(),
        request.steps().stream()
            .filter(StepRecord::isFailedTryOfChild)
            .map(StepRecord::name)
            .toList());
    own.forEach(step -> tables.add(task.id(), step));

    if (request.advances()) {
      advanced(task);
    }
    List<StepRecord> refused = children.isEmpty() ? List.of() : childCalls.start(task, children);
    loosen(task, request);
    return new Done(isCancelled, refused);
  }

  private @Nullable String undoRefusal(StoredTask task, StepRecord undo) {
    try {
      childCalls.read(task, task.id(), String.valueOf(undo.value()));
      return null;
    } catch (IllegalArgumentException e) {
      return "the call of undo '%s' is refused: %s".formatted(undo.name(), e.getMessage());
    }
  }

  /** The task goes on under its id, with its options and its untaken signals. */
  private StepAnswer continueAs(StoredTask task, Continue request) {
    try {
      tables.restart(
          task.id(),
          childCalls.read(task, task.id(), String.valueOf(request.steps().get(0).value())));
    } catch (IllegalArgumentException e) {
      return new Refused(false, "the call of continueAs is refused: " + e.getMessage());
    }
    StepState next = task.steps().next(null).with(task.steps().durable().continued(task.retries()));
    tables.released(keep.apply(woken(task.with(next), now)));
    return new Released();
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
        step.kind() == Kind.STEP ? step.child() : null,
        took.isNegative() ? now : now.minus(took),
        ended == null ? null : now,
        null,
        step.undoOf(),
        null);
  }

  /** A failure lasts from its first try to its last, also once it is marked to run again. */
  private static StepRecord keepingTimes(StepRecord step, @Nullable StepRecord before) {
    if (before == null || before.error() == null || step.error() == null) {
      return step;
    }
    if (before.kind() == Kind.STEP) {
      return step.during(before.startedAt(), before.endedAt());
    }
    return FailedStep.of(before).tries() > 0
        ? step.during(before.startedAt(), step.endedAt())
        : step;
  }

  /** Lost workers and retries count only since the last new step. */
  private StoredTask advanced(StoredTask task) {
    Run run = task.steps().run();
    return noted(
        task,
        task.steps()
            .with(new Run(run.turn(), run.owner(), run.losses(), run.losses(), null, run.lineage()))
            .with(task.steps().durable().advanced(task.retries())));
  }

  // --- waits -------------------------------------------------------------------------------------

  private StepAnswer suspend(StoredTask task, Change request, Condition condition) {
    BitSet children = Condition.numbers(Objects.requireNonNullElse(condition.children(), ""));
    refuseChildrenOfItsKey(task, children);
    if (request.steps().isEmpty()) {
      awaitChildren(task, children, condition.needed(), null);
      return new Released();
    }
    request.replaced().forEach(name -> tables.removeFailed(task.id(), name));
    StepRecord asked = request.steps().get(0);
    StepRecord before = tables.findStep(task.id(), asked.name()).orElse(null);
    Instant since = now;
    if (before != null
        && request instanceof Decline decline
        && Hash.of(String.valueOf(before.value())).hex().equals(decline.hash())) {
      setAside(task, before, condition, asked.error());
      since = before.startedAt();
    } else if (before != null) { // the answer was lost, or the message of the wait's deadline
      StepRecord won =
          before.endedAt() == null && condition.racesSeveral()
              ? arrived(task, before, condition, children)
              : null;
      tables.end(task.id(), won != null ? won : before.ended(null, null, now));
      return new Done(false, StepPages.light(tables.steps(task.id(), List.of(before.name()))));
    }
    StepRecord step =
        new StepRecord(
            asked.name(), asked.number(), asked.kind(), asked.value(), null, null, since, null);
    Instant deadline =
        condition.millis() == null ? condition.until() : since.plusMillis(condition.millis());
    StepRecord arrived = arrived(task, step, condition, children);
    boolean isOver = arrived != null || (deadline != null && !deadline.isAfter(now));
    StepRecord kept = arrived != null ? arrived : isOver ? step.ended(null, null, now) : step;
    tables.add(task.id(), kept);
    loosen(task, request);
    StoredTask advanced = advanced(task);
    if (isOver) {
      return new Done(false, StepPages.light(List.of(kept)));
    }
    tables.released(
        keep.apply(
            waiting(
                advanced,
                new Wait(
                    step.name(),
                    condition.signal(),
                    condition.children(),
                    condition.needed(),
                    condition.signals()),
                deadline)));
    return new Released();
  }

  /** Returns a wait at its end, if its signal or child is there already; else null. */
  private @Nullable StepRecord arrived(
      StoredTask task, StepRecord step, Condition condition, BitSet children) {
    Set<String> names =
        condition.signal() != null
            ? Set.of(condition.signal())
            : condition.signals() == null ? Set.of() : condition.signals().keySet();
    Received signal = names.isEmpty() ? null : tables.takeSignal(task.id(), names);
    if (signal != null) {
      return endedBy(signal, step, condition.racesSeveral());
    }
    return children.isEmpty()
        ? null
        : tables.outline(task.id()).stream()
            .filter(child -> children.get(child.number()) && child.endedAt() != null)
            .min(Comparator.comparing(child -> Objects.requireNonNull(child.endedAt())))
            .map(child -> step.ended(child.asWinner(), null, now))
            .orElse(null);
  }

  private StepRecord endedBy(Received signal, StepRecord wait, boolean isRace) {
    String value =
        isRace ? wait.wonBySignal(signal.name(), signal.value()) : wait.marked(signal.value());
    return (signal.isFromJava() ? wait.sentByJava() : wait).ended(value, null, now);
  }

  private void setAside(
      StoredTask task, StepRecord wait, Condition condition, @Nullable TaskError why) {
    String value = String.valueOf(wait.value());
    String reason = why == null ? "" : why.message();
    JsonNode won = ExactJson.read(value);
    tables.setAside(
        task.id(),
        condition.signal() != null
            ? new Received(condition.signal(), value, reason, false)
            : new Received(
                won.path("signal").asString(""),
                ExactJson.write(won.path("value")),
                reason,
                false));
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
      if (ChildCalls.haveOneOrder(task, child)) {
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
    tables.released(keep.apply(ended < needed ? asleep : woken(asleep, now)));
  }

  void endWait(UUID task, String name, @Nullable String value) {
    tables.end(task, new StepRecord(name, 0, Kind.SIGNAL, value, null, null, now, now));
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
  public Signalled signal(UUID id, UUID key, String name, String value, boolean isFromJava) {
    requireSignal(name, value);
    List<Locked> found = tables.lock(List.of(id));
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
      tables.addSignal(id, key, inbox.next(), name, null, isFromJava);
      StepRecord step = tables.steps(id, List.of(Objects.requireNonNull(wait.step()))).get(0);
      tables.end(
          id, endedBy(new Received(name, value, null, isFromJava), step, wait.signal() == null));
      tables.released(woken(task, now));
    } else if (inbox.signals() >= StepRecord.MOST || inbox.bytes() >= MOST_SIGNAL_BYTES) {
      return Signalled.TOO_MANY;
    } else {
      tables.addSignal(id, key, inbox.next(), name, value, isFromJava);
    }
    return Signalled.ACCEPTED;
  }

  public static void requireSignal(String name, String value) {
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
    return tables.find(List.of(id)).isEmpty()
        ? tables.addUnique(ChildCalls.labelledLike(carrier, row))
        : id;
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
