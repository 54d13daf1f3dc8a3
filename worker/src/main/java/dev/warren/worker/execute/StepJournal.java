package dev.warren.worker.execute;

import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Verb;
import dev.warren.worker.DoNotRetry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The steps that a run knows, and their way to the store. Thread-safe; blocks for the store.
 *
 * <ul>
 *   <li>J1: a step is known here only after the store has committed it.
 *   <li>J2: once a call has unwound the run, so does each later one.
 *   <li>J3: a failure that the task has caught is recorded before any later step begins.
 * </ul>
 */
final class StepJournal {
  private static final long MOST_BYTES = 16L * 1024 * 1024;

  /** The calls that undo a task travel in one message. */
  private static final int MOST_UNDO_BYTES = 512 * 1024;

  private static final int BYTES_AT_ONCE = 128 * 1024;
  private static final long BYTES_AROUND_A_STEP = 400;

  /** Unwinds a run. It is an error, so that {@code catch (Exception e)} lets it pass. */
  static final class Unwinding extends Error {
    private static final long serialVersionUID = 1L;

    Unwinding() {
      super(
          "this run of a durable task ends here; let this error leave the task",
          null,
          false,
          false);
    }
  }

  private final StepLine line;
  private final UUID task;
  private final SecretTexts secrets = SecretTexts.ofThisThread(); // the task's thread creates this

  // all guarded by this
  private final Map<String, StepRecord> known = new HashMap<>();
  private final Set<String> used = new HashSet<>();
  private final List<StepRecord> caught = new ArrayList<>();
  private final IdentityHashMap<Throwable, StepRecord> failures = new IdentityHashMap<>();
  private String queue = "";
  private UUID scope;
  private int lastNumber;
  private long bytes;
  private long undoBytes;
  private boolean isCancelled;
  private boolean isUnwinding;

  StepJournal(StepLine line, UUID task) {
    this.line = line;
    this.task = task;
    this.scope = task;
  }

  /** Reads all recorded steps. */
  synchronized void load() {
    StepAnswer page = ask(Verb.PAGE, List.of(), List.of(), null);
    StepAnswer.Grant grant = Objects.requireNonNull(page.grant());
    queue = grant.queue();
    scope = Objects.requireNonNullElse(grant.scope(), task);
    page.steps().forEach(this::know);
    while (page.hasMore()) {
      String last = page.steps().get(page.steps().size() - 1).name();
      page = ask(Verb.PAGE, List.of(last), List.of(), null);
      page.steps().forEach(this::know);
    }
  }

  synchronized String queue() {
    return queue;
  }

  /** Stands for the task in the ids of its children and the keys of its steps. */
  synchronized UUID scope() {
    return scope;
  }

  /** Throws unless the store still wants this run. */
  synchronized void requireOwned(String step) {
    ask(Verb.COMMIT, List.of(step), List.of(), null);
    requireLive();
  }

  private void know(StepRecord step) {
    known.put(step.name(), step);
    lastNumber = Math.max(lastNumber, step.number());
    int size = step.kind() == Kind.CHILD ? 0 : StepRecord.bytes(step.value());
    bytes += size;
    undoBytes += step.kind() == Kind.UNDO ? size : 0;
  }

  /** The latest that is known of a step. */
  synchronized StepRecord known(String name) {
    return Objects.requireNonNull(known.get(name));
  }

  /** Throws if the run must not go on. */
  synchronized void requireLive() {
    if (isUnwinding || isCancelled) {
      throw unwind();
    }
  }

  /** Throws if the run has been unwound, and the task has caught that. */
  synchronized void requireWhole() {
    if (isUnwinding) {
      throw unwind();
    }
  }

  private Unwinding unwind() {
    isUnwinding = true;
    return new Unwinding();
  }

  /** Uses a name up for this run. */
  synchronized void use(String name) {
    if (!used.add(StepRecord.requireName("step", name))) {
      throw new DoNotRetry(
          "two steps are named '%s'; give each its own name, in a loop as \"%s-\" + i"
              .formatted(name, name));
    }
  }

  /** Begins a step. Returns its record, or null if it has to run. */
  synchronized @Nullable StepRecord begin(String name, Kind kind) {
    if (kind == Kind.UNDO) { // what a cancelled run has just done must be undone, too
      requireWhole();
    } else {
      requireLive();
    }
    use(name);
    StepRecord step = known.get(name);
    if (step != null && step.kind() != Kind.ATTEMPT) {
      if (step.kind() != kind) {
        throw new DoNotRetry(
            "step '%s' is recorded as a %s, and is a %s now; give the new one another name"
                .formatted(name, step.kind(), kind));
      }
      return step;
    }
    if (used.size() > StepRecord.MOST || known.size() >= StepRecord.MOST) {
      throw new DoNotRetry(
          "a task has at most %d steps, and '%s' is one more; let children do parts of the work"
              .formatted(StepRecord.MOST, name));
    }
    if (!caught.isEmpty()) {
      List<StepRecord> steps = List.copyOf(caught);
      caught.clear();
      record(steps);
    }
    return null;
  }

  /** Returns a new step with the next number. */
  synchronized StepRecord next(String name, Kind kind, @Nullable String value, Instant startedAt) {
    int size = kind == Kind.CHILD ? 0 : StepRecord.bytes(value);
    if (bytes + size > MOST_BYTES || (kind == Kind.UNDO && undoBytes + size > MOST_UNDO_BYTES)) {
      throw new DoNotRetry(
          "with '%s', the steps of this task have more than %d bytes, or its undo calls more than %d; keep the data elsewhere, and pass its address"
              .formatted(name, MOST_BYTES, MOST_UNDO_BYTES));
    }
    UUID child = kind == Kind.CHILD ? StepRecord.childId(scope, name) : null;
    Instant endedAt = kind == Kind.STEP || kind == Kind.UNDO ? Instant.now() : null;
    return new StepRecord(name, ++lastNumber, kind, value, null, child, startedAt, endedAt);
  }

  /** Stores steps. */
  synchronized void record(List<StepRecord> steps) {
    int from = 0;
    while (from < steps.size()) {
      int to = from + 1;
      long size = size(steps.get(from));
      while (to < steps.size() && size + size(steps.get(to)) <= BYTES_AT_ONCE) {
        size += size(steps.get(to++));
      }
      List<StepRecord> some = steps.subList(from, to);
      StepAnswer answer =
          ask(
              Verb.RECORD,
              some.stream().map(StepRecord::name).filter(known::containsKey).toList(),
              some,
              null);
      for (StepRecord step : some) {
        know(step.kind() == Kind.CHILD ? withoutCall(step) : step);
      }
      answer.steps().forEach(this::know); // children that were refused
      from = to;
    }
  }

  private static StepRecord withoutCall(StepRecord child) {
    return new StepRecord(
        child.name(),
        child.number(),
        Kind.CHILD,
        null,
        null,
        child.child(),
        child.startedAt(),
        null);
  }

  private static long size(StepRecord step) {
    TaskError error = step.error();
    return BYTES_AROUND_A_STEP
        + StepRecord.bytes(step.value())
        + StepRecord.bytes(error == null ? null : error.message());
  }

  /** Returns the step of a wait that is over at once. Any other wait unwinds the run. */
  synchronized StepRecord suspend(@Nullable StepRecord step, Condition condition) {
    requireLive();
    List<StepRecord> steps = step == null ? List.of() : List.of(step);
    StepAnswer answer =
        ask(
            Verb.SUSPEND,
            steps.stream().map(StepRecord::name).filter(known::containsKey).toList(),
            steps,
            condition);
    requireLive();
    know(answer.steps().get(0));
    return answer.steps().get(0);
  }

  /** Notes that the code of a step has thrown. */
  synchronized void failed(String name, Instant startedAt, Exception thrown) {
    TaskError error =
        new TaskError(thrown.getClass().getName(), ThrownError.of(thrown, secrets).message(), null);
    StepRecord step = next(name, Kind.STEP, null, startedAt).ended(null, error, Instant.now());
    caught.add(step);
    failures.put(thrown, step);
  }

  /** Notes that a recorded failure is thrown again. */
  synchronized void replayed(StepRecord step, Exception thrown) {
    failures.put(thrown, step);
  }

  /** Records which step has ended the run with its exception, so that it runs again. */
  synchronized void escaped(Throwable thrown) {
    requireWhole();
    for (Throwable cause : failures.isEmpty() ? List.<Throwable>of() : Causes.of(thrown)) {
      StepRecord step = failures.get(cause);
      if (step != null) {
        record(
            List.of(
                new StepRecord(
                    step.name(),
                    step.number(),
                    Kind.ATTEMPT,
                    null,
                    step.error(),
                    null,
                    step.startedAt(),
                    step.endedAt())));
      }
    }
  }

  private StepAnswer ask(
      Verb verb, List<String> names, List<StepRecord> steps, @Nullable Condition condition) {
    requireWhole();
    StepAnswer answer = line.ask(new StepRequest(verb, task, task, null, names, steps, condition));
    if (answer.verdict() == Verdict.CANCELLED) {
      isCancelled = true;
    } else if (answer.verdict() != Verdict.GO_ON) {
      throw unwind();
    }
    return answer;
  }
}
