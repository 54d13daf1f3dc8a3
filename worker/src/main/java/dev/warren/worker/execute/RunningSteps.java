package dev.warren.worker.execute;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.PendingResult;
import dev.warren.client.stored.EntryWriter;
import dev.warren.schedule.Hash;
import dev.warren.wire.Payloads;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepValues;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Steps;
import dev.warren.worker.Subtask;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/** The steps of one run of a durable task. Thread-safe. */
final class RunningSteps implements Steps {
  private static final Duration LONGEST_WAIT = Duration.ofDays(36_525);

  /** The step whose code runs on this thread. */
  private static final ThreadLocal<@Nullable String> INSIDE = new ThreadLocal<>();

  private final RunningTask running;
  private final UUID task;
  private final StepJournal journal;
  private final WireFormat wire;
  private final StepValues values;
  private final SecretTexts secrets = SecretTexts.ofThisThread(); // the task's thread creates this
  private final Supplier<OnceTransactions.OfTask> once;

  RunningSteps(
      RunningTask running,
      StepJournal journal,
      WireFormat wire,
      Supplier<OnceTransactions.OfTask> once) {
    this.running = running;
    this.task = UUID.fromString(running.id());
    this.journal = journal;
    this.wire = wire;
    this.values = new StepValues(wire);
    this.once = once;
  }

  private @Nullable StepRecord begin(String name, Kind kind) {
    requireOutside();
    return journal.begin(name, kind);
  }

  private static void requireOutside() {
    if (INSIDE.get() != null) {
      throw new DoNotRetry(
          "the code of step '%s' cannot have steps or waits, because a later run skips it; move them out"
              .formatted(INSIDE.get()));
    }
  }

  // --- code --------------------------------------------------------------------------------------

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    return step(name, wire.mapper().constructType(type), () -> written(name, body.call()));
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T step(
      String name, TypeReference<T> type, StepBody<T, E> body) throws E {
    return step(name, wire.mapper().constructType(type), () -> written(name, body.call()));
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T stepOnce(
      String name, Class<T> type, StepBody<T, E> body) throws E {
    OnceTransactions.OfTask transactions = once.get();
    return step(
        name,
        wire.mapper().constructType(type),
        () ->
            new String(
                transactions.run(
                    idempotencyKey(),
                    0,
                    () -> {
                      String value = written(name, body.call());
                      journal.requireOwned(name);
                      running.requireCounting(false);
                      return value.getBytes(StandardCharsets.UTF_8);
                    },
                    stored -> false),
                StandardCharsets.UTF_8));
  }

  private String written(String name, @Nullable Object value) {
    try {
      return values.write(valueOf(name), value, task);
    } catch (EncodingException e) {
      throw Payloads.mayPass(e) ? e : new DoNotRetry(String.valueOf(e.getMessage()), e);
    }
  }

  private static String valueOf(String step) {
    return "the value of step '" + step + "'";
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // the public methods have it
  private <T extends @Nullable Object> T step(String name, JavaType type, Callable<String> code) {
    StepRecord step = begin(name, Kind.STEP);
    if (step == null) {
      journal.requireLive();
      step = run(name, code);
      journal.record(List.of(step));
    } else if (step.error() != null) {
      Exception again = RecordedFailure.of(task, step.error());
      journal.replayed(step, again);
      throw unchecked(again);
    }
    return read(step, type);
  }

  private StepRecord run(String name, Callable<String> code) {
    Instant startedAt = Instant.now();
    INSIDE.set(name);
    try {
      return journal.next(name, Kind.STEP, code.call(), startedAt);
    } catch (Exception e) {
      journal.failed(name, startedAt, e);
      throw unchecked(e);
    } finally {
      INSIDE.remove();
    }
  }

  /** The public methods declare what their code throws. */
  @SuppressWarnings("unchecked")
  private static <E extends Exception> RuntimeException unchecked(Exception thrown) throws E {
    throw (E) thrown;
  }

  @SuppressWarnings({
    "NullAway",
    "TypeParameterUnusedInFormals",
    "unchecked"
  }) // null only if the code returned it
  private <T extends @Nullable Object> T read(StepRecord step, JavaType type) {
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
    String step = INSIDE.get();
    if (step == null) {
      throw new IllegalStateException(
          "only the code of a step has an idempotency key, on the step's thread");
    }
    return Hash.uuid(journal.scope(), "step\n" + step).toString();
  }

  @Override
  public void undoWith(String name, TaskCall<?> call) {
    if (journal.begin(name, Kind.UNDO) == null) {
      if (call.storedOptions().containsKey("unique")
          || call.storedOptions().containsKey("debounce")) {
        throw new DoNotRetry(
            "the undo '%s' belongs to one task, so it cannot be unique or debounced"
                .formatted(name));
      }
      journal.record(List.of(journal.next(name, Kind.UNDO, entry(name, call), Instant.now())));
    }
  }

  private String entry(String name, TaskCall<?> call) {
    try {
      return StepValues.small(
          "the call of step '" + name + "'",
          new EntryWriter(wire, journal.queue())
              .writeChild(StepRecord.childId(journal.scope(), name), call)
              .bytes());
    } catch (EncodingException e) {
      throw Payloads.mayPass(e) ? e : new DoNotRetry(String.valueOf(e.getMessage()), e);
    }
  }

  // --- time and signals --------------------------------------------------------------------------

  @Override
  public void sleep(String name, Duration time) {
    await(name, Kind.SLEEP, null, new Condition(millis(time), null, null, null, 0));
  }

  @Override
  public void sleepUntil(String name, Instant timestamp) {
    Instant latest = Instant.now().plus(LONGEST_WAIT);
    await(
        name,
        Kind.SLEEP,
        null,
        new Condition(null, timestamp.isAfter(latest) ? latest : timestamp, null, null, 0));
  }

  @Override
  public <T> Optional<T> awaitSignal(String name, Signal<T> signal, Duration timeout) {
    StepRecord step = await(name, signal, millis(timeout));
    return step.hasTimedOut() ? Optional.empty() : Optional.ofNullable(read(step, signal.type()));
  }

  @Override
  public <T> T awaitSignal(String name, Signal<T> signal) {
    StepRecord step = await(name, signal, null);
    if (step.hasTimedOut()) {
      throw new DoNotRetry(
          "step '%s' has timed out in an earlier version of this task; retry the task from that step"
              .formatted(name));
    }
    return read(step, signal.type());
  }

  private StepRecord await(String name, Signal<?> signal, @Nullable Long millis) {
    JsonNode places = SecretParameters.placesIn(signal.type(), wire.mapper());
    return await(
        name,
        Kind.SIGNAL,
        places.equals(BooleanNode.FALSE) ? null : places.toString(),
        new Condition(millis, null, StepRecord.requireName("signal", signal.name()), null, 0));
  }

  private StepRecord await(String name, Kind kind, @Nullable String places, Condition condition) {
    StepRecord step = begin(name, kind);
    if (step != null && step.endedAt() != null) {
      return step;
    }
    return journal.suspend(
        step == null ? journal.next(name, kind, places, Instant.now()) : step, condition);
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
      StepRecord step = begin(name, Kind.CHILD);
      if (step == null) {
        step = journal.next(name, Kind.CHILD, entry(name, calls.get(i)), Instant.now());
        fresh.add(step);
      }
      children.add(
          new StartedChild<>(name, TaskId.of(String.valueOf(step.child()), calls.get(i).task())));
    }
    journal.record(fresh);
    return Collections.unmodifiableList(children);
  }

  @Override
  public void awaitAll(Collection<? extends Subtask<?>> children) {
    requireOutside();
    journal.requireLive();
    BitSet open = open(children);
    if (!open.isEmpty()) {
      journal.suspend(null, Condition.ofChildren(open, open.cardinality()));
    }
  }

  private BitSet open(Collection<? extends Subtask<?>> children) {
    BitSet open = new BitSet();
    records(children)
        .filter(step -> step.endedAt() == null)
        .forEach(step -> open.set(step.number()));
    return open;
  }

  private Stream<StepRecord> records(Collection<? extends Subtask<?>> children) {
    return children.stream().map(child -> journal.known(child.name()));
  }

  @Override
  public <S extends Subtask<?>> S awaitAny(String name, Collection<S> children) {
    if (children.isEmpty()) {
      throw new IllegalArgumentException("step '%s' waits for one of no children".formatted(name));
    }
    StepRecord choice = begin(name, Kind.STEP);
    if (choice == null) {
      StepRecord first =
          records(children)
              .filter(step -> step.endedAt() != null)
              .min(Comparator.comparing(step -> Objects.requireNonNull(step.endedAt())))
              .orElseGet(() -> journal.suspend(null, Condition.ofChildren(open(children), 1)));
      choice = journal.next(name, Kind.STEP, written(name, first.name()), Instant.now());
      journal.record(List.of(choice));
    }
    String winner = read(choice, wire.mapper().constructType(String.class));
    return children.stream()
        .filter(child -> child.name().equals(winner))
        .findFirst()
        .orElseThrow(
            () ->
                new DoNotRetry(
                    "step '%s' has chosen child '%s', which it no longer waits for"
                        .formatted(name, winner)));
  }

  private final class StartedChild<R> implements Subtask<R> {
    private final String name;
    private final TaskId<R> id;

    StartedChild(String name, TaskId<R> id) {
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
      StepRecord step = journal.known(name);
      TaskError error = step.error();
      if (error != null) {
        throw PendingResult.failure(id.toString(), error.type().equals("TaskRevokedError"), error);
      }
      return read(step, id.resultType());
    }
  }
}
