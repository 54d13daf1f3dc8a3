package dev.warren.worker.step;

import dev.warren.Progress;
import dev.warren.wire.TaskError;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Done;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a run's steps from the store, and writes new ones. The history knows a step only after the
 * store has committed it. Guarded by its {@link StepJournal}; blocks for the store.
 */
@NullMarked
final class StepRecorder {
  /** The calls that undo a task travel in one message. */
  private static final int MAX_UNDO_BYTES = 512 * 1024;

  /** Signals and failures are recorded beyond the limit of all values. */
  private static final long MAX_LOADED_BYTES = 4L * StepRecord.MOST_BYTES_IN_ALL;

  private static final int BYTES_AT_ONCE = 128 * 1024;
  private static final long BYTES_AROUND_A_STEP = 400;

  private final StepLine line;
  private final StepHost context;
  private final StepHistory history;
  private final RunState state;
  private final UUID task;
  private UUID scope;
  private boolean hasAdvanced;

  // What the next request tells the store.
  private final Map<String, FailedTries> failedTries = new LinkedHashMap<>();
  private final List<String> handlers = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable LaterSteps later;
  private @Nullable Progress sentProgress;

  StepRecorder(StepLine line, StepHost context, StepHistory history, RunState state) {
    this.line = line;
    this.context = context;
    this.history = history;
    this.state = state;
    this.task = UUID.fromString(context.message().id());
    this.scope = task;
  }

  /** Reads all recorded steps. */
  StepAnswer.Grant load() {
    Granted first = (Granted) ask(ReadPage.FIRST);
    StepAnswer.Grant grant = first.grant();
    Page page = first.page();
    scope = Objects.requireNonNullElse(grant.scope(), task);
    state.claimed();
    while (true) {
      history.load(page.steps().stream().map(this::whole).toList(), page.loose());
      if (history.bytes() > MAX_LOADED_BYTES) {
        throw state.hold(
            "the steps of this task have more than %d bytes, and do not fit a worker"
                .formatted(MAX_LOADED_BYTES));
      }
      if (!page.hasMore()) {
        return grant;
      }
      String last = page.steps().get(page.steps().size() - 1).name();
      StepAnswer next = ask(new ReadPage(last));
      page = next instanceof Granted rehearsed ? rehearsed.page() : (Page) next;
    }
  }

  /** Returns a step with its value, which an answer leaves out if it is large. */
  StepRecord whole(StepRecord step) {
    return "".equals(step.value()) ? step.with(StepLine.sliced(step.name(), this::ask)) : step;
  }

  UUID scope() {
    return scope;
  }

  boolean hasAdvanced() {
    return hasAdvanced;
  }

  Instant now() {
    return line.wire().clock().now();
  }

  /** Returns a new step. */
  StepRecord next(String name, Kind kind, @Nullable String value, Instant startedAt) {
    int size = kind == Kind.CHILD ? 0 : StepRecord.bytes(value);
    if (size > 0
        && (history.bytes() + size > StepRecord.MOST_BYTES_IN_ALL
            || (kind == Kind.UNDO && history.undoBytes() + size > MAX_UNDO_BYTES))) {
      throw state.hold(
          "with '%s', the steps of this task have more than %d bytes, or its undo calls more than %d; keep the data elsewhere, and pass its address"
              .formatted(name, StepRecord.MOST_BYTES_IN_ALL, MAX_UNDO_BYTES));
    }
    int number = history.numberFor(name);
    if (kind == Kind.CHILD) {
      return new StepRecord(name, number, kind, value, null, childId(name), startedAt, null)
          .asTry(history.nextTry(name));
    }
    Instant endedAt = kind == Kind.STEP || kind == Kind.UNDO ? now() : null;
    return new StepRecord(name, number, kind, value, null, null, startedAt, endedAt);
  }

  /** Returns the id of a child's next try. */
  UUID childId(String name) {
    return StepRecord.childId(scope, name, history.nextTry(name));
  }

  /** Stores a failure of a step: a STEP if the code gets it, and an ATTEMPT if it runs again. */
  StepRecord recordFailure(
      String name, Kind kind, FailedStep tried, TaskError error, Instant startedAt) {
    StepRecord step =
        new StepRecord(
            name, history.numberFor(name), kind, tried.text(), error, null, startedAt, now());
    record(List.of(step));
    return step;
  }

  /** Stores steps. */
  void record(List<StepRecord> steps) {
    int from = 0;
    while (from < steps.size()) {
      int to = from + 1;
      long size = size(steps.get(from));
      while (to < steps.size() && size + size(steps.get(to)) <= BYTES_AT_ONCE) {
        size += size(steps.get(to++));
      }
      List<StepRecord> some = steps.subList(from, to);
      StepAnswer answer = change(some, remarks -> new RecordSteps(replaced(some), some, remarks));
      if (answer instanceof Refused(_, String why)) {
        throw state.hold(why);
      }
      some.forEach(step -> history.know(step.kind() == Kind.CHILD ? step.with(null) : step));
      ((Done) answer).ended().forEach(history::know); // children that were refused
      from = to;
    }
  }

  /** Returns the names of those steps that the store has in an earlier form. */
  List<String> replaced(List<StepRecord> steps) {
    return steps.stream().map(StepRecord::name).filter(name -> history.get(name) != null).toList();
  }

  private static long size(StepRecord step) {
    TaskError error = step.error();
    return BYTES_AROUND_A_STEP
        + StepRecord.bytes(step.value())
        + StepRecord.bytes(error == null ? null : error.message());
  }

  /** Notes a try that has thrown, for the task's page. */
  void threw(String name, TaskError error, Instant startedAt) {
    Instant now = now();
    failedTries.merge(
        name,
        FailedTries.one(name, startedAt, now, error),
        (known, last) ->
            new FailedTries(name, known.count() + 1, known.since(), now, last.error()));
  }

  /**
   * Stores the steps that run again because their failure has left the method.
   *
   * @param since all that the run has asked for after that failure. Later runs need not ask for it
   * @param undecided null unless a person must choose
   */
  void recordRepeats(
      List<StepRecord> attempts, Collection<String> since, @Nullable LaterSteps undecided) {
    handlers.addAll(since);
    later = undecided;
    record(attempts);
  }

  /** Stores that a step which has begun needs a choice about its idempotency key. */
  void recordDoubt(LaterSteps choice) {
    later = choice;
    var error = new TaskError("KeyInDoubt", choice.choices(), null);
    recordFailure(
        choice.failed(), Kind.ATTEMPT, FailedStep.of(history.get(choice.failed())), error, now());
  }

  /** Stores a warning with the task. */
  void warn(String warning) {
    warnings.add(warning);
    change(List.of(), remarks -> new RecordSteps(List.of(), List.of(), remarks));
  }

  /** Sends a change of these steps, with what the run has noticed since the last one. */
  StepAnswer change(List<StepRecord> steps, Function<Remarks, Change> withRemarks) {
    Set<String> sent = steps.stream().map(StepRecord::name).collect(Collectors.toSet());
    Progress latest = context.latestProgress();
    Progress news = Objects.equals(latest, sentProgress) ? null : latest;
    Remarks remarks =
        new Remarks(
            Stream.concat(sent.stream().filter(history::isLoose), handlers.stream()).toList(),
            List.copyOf(warnings),
            news,
            failedTries.values().stream().filter(one -> sent.contains(one.step())).toList(),
            later);
    Change request = withRemarks.apply(remarks);
    StepAnswer answer = ask(request);
    hasAdvanced |= request.advances();
    failedTries.keySet().removeAll(sent);
    handlers.clear();
    warnings.clear();
    later = null;
    sentProgress = news == null ? sentProgress : news;
    return answer;
  }

  private StepAnswer ask(StepRequest request) {
    state.requireOwned();
    StepAnswer answer = line.ask(request);
    if (answer instanceof StepAnswer.Ended) {
      throw state.release();
    }
    if (answer.isCancelled()) {
      state.cancelled();
    }
    return answer;
  }
}
