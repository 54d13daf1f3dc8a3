package dev.warren.worker.step;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.PendingResult;
import dev.warren.client.stored.EntryWriter;
import dev.warren.client.stored.ReportedStatus;
import dev.warren.concurrent.Threads;
import dev.warren.schedule.DurationText;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.DroppedFields;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepValues;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Race;
import dev.warren.worker.Retry;
import dev.warren.worker.Snooze;
import dev.warren.worker.StepTimeoutException;
import dev.warren.worker.Steps;
import dev.warren.worker.Subtask;
import dev.warren.worker.outcome.SecretTexts;
import dev.warren.worker.outcome.ThrownError;
import dev.warren.worker.reflect.SecretParameters;
import dev.warren.worker.reflect.TypeSchema;
import dev.warren.worker.step.StepJournal.Begun;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps of one run of a durable task. Thread-safe. */
public final class RunningSteps implements Steps {
  private static final Logger log = LoggerFactory.getLogger(RunningSteps.class);

  private static final Duration LONGEST_WAIT = Duration.ofDays(36_525);

  /** A step backs off in its slot only for less than this. */
  private static final Duration IN_THE_SLOT = Duration.ofMillis(500);

  private static final Duration ONCE_PAUSE = Duration.ofSeconds(2);

  private static final int LONGEST_SCHEMA = 8 * 1024;

  /** A step whose code runs, and the name from which its idempotency key follows. */
  private record Inside(String name, String firstName, boolean isOnce) {}

  /** The step whose code runs on this thread. */
  private static final ThreadLocal<@Nullable Inside> INSIDE = new ThreadLocal<>();

  private final StepHost running;
  private final UUID task;
  private final StepJournal journal;
  private final DurableRules rules;
  private final WireFormat wire;
  private final WarrenTelemetry telemetry;
  private final StepValues values;

  private final SecretTexts secrets = SecretTexts.ofThisThread(); // the task's thread creates this
  private final Supplier<OnceTransactions.OfTask> once;

  private final Set<String> onceMarkers =
      new ConcurrentSkipListSet<>(); // of the steps passed so far

  public RunningSteps(
      StepHost running,
      StepJournal journal,
      DurableRules rules,
      StepLine line,
      Supplier<OnceTransactions.OfTask> once) {
    this.running = running;
    this.task = UUID.fromString(running.message().id());
    this.journal = journal;
    this.rules = rules;
    this.wire = line.wire();
    this.telemetry = line.telemetry();
    this.values = new StepValues(wire);

    this.once = once;
  }

  private Begun begin(String name, Kind kind) {
    return begin(name, () -> journal.begin(name, kind));
  }

  private Begun begin(String name, Supplier<Begun> ask) {
    requireOutside();
    if (OpenTransaction.exists()) {
      throw journal.hold(
          "step '%s' is inside a transaction, which could roll back after the step is recorded; open transactions inside steps, or use stepOnce alone"
              .formatted(name));
    }
    return pass(ask);
  }

  /** A later run says nothing before a recorded step, so the store must have all of it first. */
  private Begun pass(Supplier<Begun> ask) {
    stored(TaskOutput::succeeded);
    Begun begun = ask.get();
    running.output().passes(begun.name());
    return begun;
  }

  /** Sends values and chunks. Unwinds the run if the store has given it up. */
  private void stored(Consumer<TaskOutput> sending) {
    try {
      sending.accept(running.output());
    } catch (WarrenException e) {
      requireUnreleased();
      throw e;
    }
  }

  private void requireUnreleased() {
    if (running.output().isReleased()) {
      throw journal.release();
    }
  }

  private void requireOutside() {
    Inside step = INSIDE.get();
    if (step != null) {
      throw journal.hold(
          "the code of step '%s' cannot have steps or waits, because a later run skips it; move them out"
              .formatted(step.name));
    }
    journal.swallowed();
  }

  /** The task's method has returned. */
  public void returned() {
    stored(TaskOutput::succeeded);
  }

  /** The task's thread is about to send something. */
  public void sends(String what) {
    if (INSIDE.get() == null) {
      throw journal.hold(
          "the task %s outside a step, so each of its runs would; put that into a step"
              .formatted(what));
    }
  }

  // --- changes of the code -----------------------------------------------------------------------

  @Override
  public boolean since(String change) {
    requireOutside();
    return journal.since(change);
  }

  @Override
  public void renamed(String before, String now) {
    if (before.endsWith("*") != now.endsWith("*")) {
      throw journal.hold(
          "renamed('%s', '%s') needs a star at the end of both names, or of neither"
              .formatted(before, now));
    }
    journal.renamed(before, now);
  }

  @Override
  public void dropped(String name) {
    journal.dropped(name);
  }

  @Override
  public <R> R continueAs(TaskCall<R> call) {
    requireOutside();

    boolean hasOptions =
        !call.storedOptions().isEmpty()
            || !call.headers().isEmpty()
            || (call.queue() != null && !call.queue().equals(journal.queue()))
            || Stream.of(
                    call.id(),
                    call.idempotencyKey(),
                    call.eta(),
                    call.countdown(),
                    call.expires(),
                    call.priority(),
                    call.softTimeLimit(),
                    call.timeLimit(),
                    call.followUp())
                .anyMatch(Objects::nonNull);
    if (hasOptions || PlanFormat.is(call.task().name())) {
      throw journal.hold(
          "a task keeps its queue and its options, so continueAs takes the plain call of a method");
    }
    stored(TaskOutput::succeeded);
    listOnceMarkers();
    throw journal.continueAs(entry(task, "the call of continueAs", call, null));
  }

  /**
   * Lists this round's markers for {@link OnceTransactions#forget}, before the store drops its
   * steps.
   */
  private void listOnceMarkers() {
    if (onceMarkers.isEmpty() || StepLine.current() instanceof RehearsalLine) {
      return;
    }
    byte[] list = String.join(",", onceMarkers).getBytes(StandardCharsets.UTF_8);
    try {
      int hash = Arrays.hashCode(list);
      while (!Arrays.equals(
          list,
          once.get()
              .run(
                  running.message().id(), hash | Integer.MIN_VALUE, () -> list, stored -> false))) {
        hash++; // another round has this item
      }
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      log.warn(
          "Failed to list the stepOnce results of task {} ({}); it continues, but an erasure leaves them until they expire",
          task,
          ThrownError.of(e, secrets).message());
    }
  }

  // --- code --------------------------------------------------------------------------------------

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    return step(name, rules.ofSteps(), type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, TypeReference<T> type, StepBody<T, E> body) throws E {
    return step(name, rules.ofSteps(), type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    return stepOnce(name, rules.ofSteps(), type, body);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    return step(name, retry, wire.mapper().constructType(type), false, body::call);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Retry retry, TypeReference<T> type, StepBody<T, E> body) throws E {
    return step(name, retry, wire.mapper().constructType(type), false, body::call);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Retry retry, Class<T> type, StepBody<T, E> body) throws E {
    try {
      var _ = once.get();
    } catch (DoNotRetry e) {
      throw journal.hold(String.valueOf(e.getMessage()));
    }
    return step(name, retry, wire.mapper().constructType(type), true, body::call);
  }

  private String written(String name, @Nullable Object value, JavaType type) {
    try {
      return values.write(
          valueOf(name),
          value instanceof ReportedStatus<?> status ? status.json() : CheckedValue.of(value, type),
          task);
    } catch (EncodingException e) {
      if (Payloads.mayPass(e)) {
        throw e;
      }
      throw journal.hold(String.valueOf(e.getMessage()));
    }
  }

  private static String valueOf(String step) {
    return "the value of step '" + step + "'";
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // the public methods have it
  private <T extends @Nullable Object> T step(
      String name, Retry retry, JavaType type, boolean isOnce, Callable<@Nullable Object> code) {
    Begun begun = begin(name, Kind.STEP);
    StepRecord step = begun.recorded();
    if (isOnce) {
      for (String known : journal.names(name)) {
        onceMarkers.add(StepRecord.idempotencyKey(journal.scope(), known).toString());
      }
    }
    if (step == null) {
      List<String> names = journal.names(name);
      journal.enter(begun.name());
      INSIDE.set(new Inside(begun.name(), names.get(names.size() - 1), isOnce));
      try {
        step = run(begun.name(), retry, isOnce, type, code);
        UUID key = isOnce && names.size() > 1 ? UUID.fromString(onceMarker()) : null;
        journal.record(List.of(step.withMarker(key)));
      } finally {
        INSIDE.remove();
        journal.leave(begun.name());
      }
    } else if (step.error() != null) {
      String thrown = FailedStep.of(step).thrown();
      Exception again =
          RecordedFailure.of(
              task,
              step.error(),
              thrown == null
                  ? null
                  : read(step.with(thrown), wire.mapper().constructType(JsonNode.class), false),
              wire.mapper());
      journal.replayed(step, again);
      throw unchecked(again);
    }
    return read(step, type, step.kind() == Kind.STEP);
  }

  /**
   * Tries the code until it returns. Throws the exception of its last try, or unwinds for a long
   * back-off.
   */
  private StepRecord run(
      String name, Retry retry, boolean isOnce, JavaType type, Callable<@Nullable Object> code) {
    Instant startedAt = wire.clock().now();
    for (int tries = journal.tried(name).tries() + 1; ; tries++) {
      Exception thrown;
      TaskError error;
      WarrenTelemetry.Attempt span = span("step", name);
      StepTimer timer = new StepTimer(retry.timeLimit());
      running.output().enter(name);
      try {
        Callable<String> value =
            () -> {
              journal.requireNoUndoReplay();
              String result = written(name, code.call(), type);
              running.requireNotStopped();
              running.output().succeeded();
              return result;
            };
        return journal.next(
            name, Kind.STEP, isOnce ? inTransaction(name, tries, value) : value.call(), startedAt);
      } catch (Exception e) {
        thrown =
            timer.end(running) && !running.isAskedToEnd()
                ? new StepTimeoutException(
                    "step '%s' ran for longer than its time limit of %s"
                        .formatted(
                            name, DurationText.of(Objects.requireNonNull(retry.timeLimit()))),
                    e)
                : e;
        error =
            new TaskError(
                thrown.getClass().getName(), ThrownError.of(thrown, secrets).message(), null);
        span.ended("failed", error.type(), error.message());
      } finally {
        timer.end(running);
        running.output().leave();
        span.close();
      }
      requireUnreleased();
      journal.requireOwned();
      String marker = journal.tried(name).marker();

      if (thrown instanceof Snooze snooze) {
        throw journal.backOff(
            name,
            new FailedStep(tries - 1, marker, null),
            error,
            startedAt,
            thrown,
            snooze.later().after());
      }
      journal.threw(name, error, startedAt);
      Duration wait = running.isAskedToEnd() ? null : rules.before(retry, thrown, tries);
      if (wait != null && wait.compareTo(IN_THE_SLOT) >= 0) {
        throw journal.backOff(
            name, new FailedStep(tries, marker, null), error, startedAt, thrown, wait);
      }
      if (wait == null || !Threads.sleep(wait)) {
        journal.failed(
            name, new FailedStep(tries, marker, described(name, thrown)), error, startedAt, thrown);
        throw unchecked(thrown);
      }
    }
  }

  private WarrenTelemetry.Attempt span(String what, String name) {
    return telemetry.step(running.name(), what, name);
  }

  private String inTransaction(String name, int tries, Callable<String> code) throws Exception {
    String marker = onceMarker();
    Instant startedAt = wire.clock().now();
    Callable<byte[]> work =
        () -> {
          String value = code.call();
          journal.committing(name, new FailedStep(tries - 1, marker, null), startedAt);
          running.requireCounting(false);
          return value.getBytes(StandardCharsets.UTF_8);
        };
    Callable<byte[]> guarded = StepLine.repeatedOnlyWithClaim(StepLine.current(), work);
    try {
      return new String(
          once.get().run(marker, 0, guarded, stored -> false), StandardCharsets.UTF_8);
    } catch (OnceDeferredException e) {
      e.endSuperseded(StepLine.current());
      throw Snooze.of(ONCE_PAUSE);
    }
  }

  /** An exception's own methods may throw. Later runs then get only its class and its message. */
  private @Nullable String described(String name, Exception thrown) {
    try {
      return values.write(valueOf(name), RecordedFailure.describe(thrown, wire.mapper()), task);
    } catch (RuntimeException e) {
      return null;
    }
  }

  /** The public methods declare what their code throws. */
  @SuppressWarnings("unchecked")
  private static <E extends Exception> RuntimeException unchecked(Exception thrown) throws E {
    throw (E) thrown;
  }

  /** A value that cannot be read holds the task. */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  private <T extends @Nullable Object> T read(StepRecord step, JavaType type, boolean isFromJava) {
    try {
      return this.<T>inFullIf(isFromJava, step, () -> readOrThrow(step, type));
    } catch (EncodingException e) {
      throw journal.unreadable(e);
    }
  }

  /**
   * Holds the task if this build has no place for a part of what Java code has written. REST and
   * Celery may send more than a task needs.
   */
  private <T extends @Nullable Object> T inFullIf(
      boolean isFromJava, StepRecord step, Supplier<T> reader) {
    return isFromJava
        ? DroppedFields.refusing(
            why -> journal.hold(valueOf(step.name()) + " does not fit: " + why), reader)
        : reader.get();
  }

  @SuppressWarnings({
    "NullAway",
    "TypeParameterUnusedInFormals",
    "unchecked"
  }) // null only if the code returned it
  private <T extends @Nullable Object> T readOrThrow(StepRecord step, JavaType type) {
    if (type.hasRawClass(TaskStatus.class)) {
      JsonNode status = readOrThrow(step, wire.mapper().constructType(JsonNode.class));
      return status == null || status.isNull()
          ? null
          : (T)
              new ReportedStatus<>(
                  TaskId.of(status.path("id").asString(""), type.containedTypeOrUnknown(0)),
                  status,
                  wire);
    }
    // A step's own value has its marks. A signal or a child's result may come from another
    // language.
    JsonNode places =
        step.kind() == Kind.STEP
            ? BooleanNode.FALSE
            : SecretParameters.placesIn(type, wire.mapper());
    return (T)
        values.read(
            valueOf(step.name()),
            Objects.requireNonNullElse(step.value(), "null"),
            type,
            places,
            secrets::add);
  }

  @Override
  public String idempotencyKey() {
    Inside step = INSIDE.get();
    if (step == null) {
      throw new IllegalStateException(
          "only the code of a step has an idempotency key, on the step's thread");
    }
    return journal.idempotencyKey(List.of(step.name, step.firstName)).toString();
  }

  /** A marker belongs to one task: the undo of that task finds out whether it has committed. */
  private String onceMarker() {
    return StepRecord.idempotencyKey(
            journal.scope(), Objects.requireNonNull(INSIDE.get()).firstName)
        .toString();
  }

  @Override
  public void undoWith(String name, TaskCall<?> call) {
    Inside step = INSIDE.get();
    UnaryOperator<String> entry =
        recordedAs ->
            entry(StepRecord.childId(journal.scope(), recordedAs), callOf(recordedAs), call, null);
    if (step == null) {
      stored(TaskOutput::succeeded);
      running.output().passes(journal.undoOutside(name, entry));
    } else {
      journal.undoInside(name, step.name, step.isOnce, entry);
    }
  }

  private static String callOf(String step) {
    return "the call of step '" + step + "'";
  }

  /**
   * @param span the parent of the call's spans; null for that of this task
   */
  private String entry(UUID id, String what, TaskCall<?> call, @Nullable String span) {
    try {
      return StepValues.small(
          what, new EntryWriter(wire, journal.queue()).writeChild(id, call, span).bytes());
    } catch (EncodingException e) {
      if (Payloads.mayPass(e)) {
        throw e;
      }
      throw journal.hold(String.valueOf(e.getMessage()));
    }
  }

  // --- time and signals --------------------------------------------------------------------------

  /** A sleep that is over at once ends at the store's time. */
  @Override
  public Instant now(String name) {
    return Objects.requireNonNull(
        await(name, Kind.SLEEP, null, new Condition(0L, null, null, null, 0)).endedAt());
  }

  @Override
  public void sleep(String name, Duration time) {
    await(name, Kind.SLEEP, null, new Condition(millis(time), null, null, null, 0));
  }

  @Override
  public void sleepUntil(String name, Instant timestamp) {
    Instant latest = wire.clock().now().plus(LONGEST_WAIT);
    await(
        name,
        Kind.SLEEP,
        null,
        new Condition(null, timestamp.isAfter(latest) ? latest : timestamp, null, null, 0));
  }

  @Override
  public <T> Optional<T> awaitSignal(String name, Signal<T> signal, Duration timeout) {
    return await(name, signal, millis(timeout));
  }

  @Override
  public <T> T awaitSignal(String name, Signal<T> signal) {
    return await(name, signal, null)
        .orElseThrow(() ->
            journal.hold(
                "step '%s' has timed out in an earlier version of this task, and has no time-out now; keep one"
                    .formatted(name)));
  }

  private <T> Optional<T> await(String name, Signal<T> signal, @Nullable Long millis) {
    JsonNode places = SecretParameters.placesIn(signal.type(), wire.mapper());
    return awaitFitting(
        name,
        begin(name, Kind.SIGNAL),
        places.equals(BooleanNode.FALSE) ? null : places.toString(),
        () -> new Condition(millis, null, signal.name(), null, 0, schemas(List.of(signal))),
        step ->
            step.hasTimedOut()
                ? Optional.empty()
                : Optional.ofNullable(readOrThrow(step, signal.type())));
  }

  @Override
  public Race.Winner awaitFirst(String name, Race race) {
    ObjectNode places = wire.mapper().createObjectNode();
    race.signals()
        .forEach(signal ->
            places.set(signal.name(), SecretParameters.placesIn(signal.type(), wire.mapper())));
    Duration timeout = race.timeout();
    BitSet children = new BitSet();
    records(race.children()).forEach(child -> children.set(child.number()));
    return awaitFitting(
        name,
        children.isEmpty() ? begin(name, Kind.SIGNAL) : beginRace(name, race),
        places.toString(),
        () ->
            new Condition(
                timeout == null ? null : millis(timeout),
                null,
                null,
                children.isEmpty() ? null : Condition.text(children),
                children.isEmpty() ? 0 : 1,
                schemas(race.signals())),
        step -> winner(step, race));
  }

  /**
   * The store decides no race of a cancelled task, so an undo replay takes a child that has ended.
   */
  private Begun beginRace(String name, Race race) {
    Begun begun = begin(name, () -> journal.beginChoice(name, Kind.SIGNAL));
    StepRecord first = journal.isUndoReplay() ? firstEnded(race.children()).orElse(null) : null;
    if (first == null || begun.recorded() != null) {
      return begun;
    }
    Instant now = wire.clock().now();
    StepRecord won =
        journal.next(begun.name(), Kind.SIGNAL, null, now).ended(first.asWinner(), null, now);
    journal.record(List.of(won));
    return new Begun(begun.name(), won);
  }

  private First winner(StepRecord step, Race race) {
    if (step.value() == null) {
      return new First(null, null, null);
    }
    JsonNode won = wire.mapper().readTree(step.value());
    for (Signal<?> signal : race.signals()) {
      if (signal.name().equals(won.path("signal").stringValue(null))) {
        return new First(
            signal.name(),
            readOrThrow(step.with(won.path("value").toString()), signal.type()),
            null);
      }
    }
    return named(race.children(), won.path("child").asString(""))
        .map(child -> new First(null, null, child.name()))
        .orElseThrow(() ->
            journal.hold("race '%s' has a winner that is no longer in it".formatted(step.name())));
  }

  /** The winner of a race: a signal with its value, a child, or neither. */
  private record First(@Nullable String signal, @Nullable Object its, @Nullable String child)
      implements Race.Winner {
    @Override
    @SuppressWarnings("unchecked") // read as this signal's type
    public <T> Optional<T> value(Signal<T> asked) {
      return asked.name().equals(signal) ? Optional.ofNullable((T) its) : Optional.empty();
    }

    @Override
    public boolean is(Subtask<?> asked) {
      return asked.name().equals(child);
    }

    @Override
    public boolean hasTimedOut() {
      return signal == null && child == null;
    }
  }

  private Map<String, String> schemas(List<Signal<?>> signals) {
    Map<String, String> schemas = new LinkedHashMap<>();
    for (Signal<?> signal : signals) {
      String schema = TypeSchema.of(signal.type(), wire.mapper()).toString();
      schemas.put(
          StepRecord.requireName("signal", signal.name()),
          schema.length() > LONGEST_SCHEMA ? "{}" : schema);
    }
    return schemas;
  }

  /** Waits until a signal comes whose value can be read, or the wait ends otherwise. */
  private <R> R awaitFitting(
      String name,
      Begun begun,
      @Nullable String places,
      Supplier<Condition> condition,
      Function<StepRecord, R> reader) {
    StepRecord step = await(name, begun, Kind.SIGNAL, places, condition);
    while (true) {
      StepRecord ended = step;
      try {
        return inFullIf(step.fromJava() != null, step, () -> reader.apply(ended));
      } catch (EncodingException e) {
        if (!values.canDecode(String.valueOf(step.value()))) {
          throw journal.unreadable(e);
        } // the sender is not to blame
        step = journal.decline(step, places, condition.get(), String.valueOf(e.getMessage()));
      }
    }
  }

  private StepRecord await(String name, Kind kind, @Nullable String places, Condition condition) {
    return await(name, begin(name, kind), kind, places, () -> condition);
  }

  private StepRecord await(
      String name, Begun begun, Kind kind, @Nullable String places, Supplier<Condition> condition) {
    StepRecord step = begun.recorded();
    if (step != null && step.endedAt() != null) {
      return step;
    }
    span(kind == Kind.SLEEP ? "sleep" : "await", name).close();
    return journal.suspend(
        step == null ? journal.next(begun.name(), kind, places, wire.clock().now()) : step,
        condition.get());
  }

  private static long millis(Duration time) {
    return time.isNegative()
        ? 0
        : (time.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : time).toMillis();
  }

  // --- children ----------------------------------------------------------------------------------

  @Override
  public <R> Subtask<R> start(String name, TaskCall<R> call) {
    return start(List.of(name), List.of(call)).get(0);
  }

  @Override
  public <R> List<Subtask<R>> start(String name, Group<R> group) {
    journal.requireLive();
    return start(
        IntStream.range(0, group.calls().size()).mapToObj(i -> name + "[" + i + "]").toList(),
        group.calls());
  }

  private <R> List<Subtask<R>> start(List<String> names, List<TaskCall<R>> calls) {
    List<StepRecord> fresh = new ArrayList<>();
    List<Subtask<R>> children = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      Begun begun = begin(name, Kind.CHILD);
      StepRecord step = begun.recorded();
      if (step == null) {
        step =
            journal.next(
                begun.name(), Kind.CHILD, started(begun.name(), calls.get(i)), wire.clock().now());
        fresh.add(step);
      }
      TaskRef<R> called = calls.get(i).task();
      children.add(
          new StartedChild<>(name, begun.name(), TaskId.of(String.valueOf(step.child()), called)));
    }
    journal.record(fresh);
    return Collections.unmodifiableList(children);
  }

  /** The entry of a child, whose spans hang below one with its step's name. */
  private String started(String name, TaskCall<?> call) {
    WarrenTelemetry.Attempt span = span("start", name);
    try {
      return entry(journal.childId(name), callOf(name), call, telemetry.traceParent());
    } finally {
      span.close();
    }
  }

  @Override
  public void awaitAll(Collection<? extends Subtask<?>> children) {
    requireOutside();
    journal.requireLive();
    BitSet open = open(children);
    if (!open.isEmpty()) {
      stored(TaskOutput::flush);
      span("await", "children").close();
      journal.suspend(null, Condition.ofChildren(open, open.cardinality()));
    }
    journal.awaited(records(children).toList());
  }

  private BitSet open(Collection<? extends Subtask<?>> children) {
    BitSet open = new BitSet();
    records(children).filter(journal::isOpen).forEach(step -> open.set(step.number()));
    return open;
  }

  private Optional<StepRecord> firstEnded(Collection<? extends Subtask<?>> children) {
    return records(children)
        .filter(step -> !journal.isOpen(step))
        .min(Comparator.comparing(step -> Objects.requireNonNull(step.endedAt())));
  }

  private Stream<StepRecord> records(Collection<? extends Subtask<?>> children) {
    return children.stream().map(child -> journal.known(recordedAs(child)));
  }

  private static <S extends Subtask<?>> Optional<S> named(Collection<S> children, String name) {
    return children.stream().filter(child -> recordedAs(child).equals(name)).findFirst();
  }

  private static String recordedAs(Subtask<?> child) {
    return child instanceof StartedChild<?> started ? started.recordedAs : child.name();
  }

  @Override
  public <S extends Subtask<?>> S awaitAny(String name, Collection<S> children) {
    if (children.isEmpty()) {
      throw new IllegalArgumentException("step '%s' waits for one of no children".formatted(name));
    }
    Begun begun = begin(name, () -> journal.beginChoice(name, Kind.STEP));
    StepRecord choice = begun.recorded();
    if (choice == null) {
      StepRecord first =
          firstEnded(children)
              .orElseGet(() -> journal.suspend(null, Condition.ofChildren(open(children), 1)));
      choice =
          journal.next(
              begun.name(),
              Kind.STEP,
              written(name, first.name(), wire.mapper().constructType(String.class)),
              wire.clock().now());
      journal.record(List.of(choice));
    }
    String winner = read(choice, wire.mapper().constructType(String.class), true);
    return named(children, winner)
        .orElseThrow(() ->
            journal.hold(
                "step '%s' has chosen child '%s', which it no longer waits for"
                    .formatted(name, winner)));
  }

  private final class StartedChild<R> implements Subtask<R> {
    private final String name;
    private final String recordedAs;
    private final TaskId<R> id;

    StartedChild(String name, String recordedAs, TaskId<R> id) {
      this.recordedAs = recordedAs;
      this.name = name;
      this.id = id;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public TaskId<R> id() {
      return id;
    }

    @Override
    public R get() {
      awaitAll(List.of(this));
      StepRecord step = journal.known(recordedAs);
      TaskError error = step.error();
      if (error != null) {
        WarrenException failure =
            PendingResult.failure(id.toString(), error.type().equals(TaskError.REVOKED), error);
        journal.replayed(step, failure);
        throw failure;
      }
      return read(step, id.resultType(), step.fromJava() != null);
    }
  }
}
