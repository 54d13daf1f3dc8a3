package dev.warren.test.memory;

import dev.warren.AsyncResult;
import dev.warren.Progress;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenSettings;
import dev.warren.client.stored.EntryWriter;
import dev.warren.client.stored.Intake;
import dev.warren.client.stored.ReportedStatus;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.durable.PlanMachine;
import dev.warren.engine.durable.StepEnds;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.flow.FlowRules;
import dev.warren.engine.intake.StatusReport;
import dev.warren.engine.request.RefusalException;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.request.StrictJson;
import dev.warren.engine.result.UpdateReader;
import dev.warren.engine.schedule.ScheduleDefinition;
import dev.warren.engine.schedule.ScheduleReader;
import dev.warren.engine.schedule.TickTasks;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.FollowUp;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStateMachine;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.Payloads;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TurnNote;
import dev.warren.wire.TurnRule;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepValues;
import dev.warren.worker.execute.DeclaredSchedules;
import jakarta.validation.Validation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stored tasks in memory, by the engine's own rules and state machine. Thread-safe. */
final class MemoryStore implements StoredTasks, Intake, FlowRules {

  /** How long a drain waits for an outbox to send a task whose transaction is over. */
  private static final Duration OUTBOX_TIMEOUT = Duration.ofSeconds(5);

  /** The validator takes half a second to start, so all tests share one. */
  static final Supplier<RequestBinder> BINDER =
      SingletonSupplier.of(
              () ->
                  new RequestBinder(
                      Validation.byDefaultProvider()
                          .configure()
                          .messageInterpolator(new ParameterMessageInterpolator())
                          .buildValidatorFactory()
                          .getValidator()))
          ::obtain;

  static final String RESULTS = "warren.results.test";

  /** A task. Its writers hold its lock, or once it has run that of the steps. */
  static final class Row {
    private final CompletableFuture<StoredTask> finished = new CompletableFuture<>();
    volatile NewRow added;
    volatile StoredTask task;
    volatile boolean isPublished;

    Row(NewRow added) {
      this.added = added;
      this.task = added.task();
    }
  }

  private final MemoryWarren warren;
  private final MemoryBroker broker;
  private final Faults faults;
  private final EntryWriter entries;
  private final TaskMessages messages;
  private final UpdateReader updates;
  private final JsonMapper json;
  private final MemoryAdmission admission;
  private final MemoryKeys keys = new MemoryKeys();

  /** The id of a duplicate has the row of the task that exists. */
  private final Map<UUID, Row> rows = new ConcurrentHashMap<>();

  private final MemorySteps steps =
      new MemorySteps(new Table()); // its monitor guards all changes of tasks
  private final Map<UUID, CompletableFuture<Void>> inOutbox = new ConcurrentHashMap<>();

  MemoryStore(MemoryWarren warren, MemoryBroker broker, Faults faults, MemoryAdmission admission) {
    this.admission = admission;
    this.warren = warren;
    this.broker = broker;
    this.faults = faults;
    this.entries = new EntryWriter(warren.wire(), warren.settings().defaultQueue());
    this.messages =
        new TaskMessages(
            warren.wire(),
            () -> RESULTS,
            WarrenSettings.DEFAULT_INTAKE,
            broker.clock(),
            broker.clock());
    this.json = warren.wire().mapper();
    this.updates = new UpdateReader(json);
  }

  void reset() {
    rows.clear();
    keys.reset();
    admission.reset();
    steps.reset();
    inOutbox.clear();
  }

  private TaskReader reader() {
    return new TaskReader(
        warren.settings(), warren.queues(), BINDER.get(), broker.clock(), this, Payloads.none());
  }

  @Override
  public boolean hasLimit(String name) {
    return admission.hasLimit(name);
  }

  @Override
  public @Nullable TurnRule declared(String task) {
    return warren.registry().turnRules().get(task);
  }

  /** Only an outbox calls this. */
  @Override
  public Entry write(TaskCall<?> call) {
    Entry entry = entries.write(warren.seen(call, true), null);
    CompletableFuture<Void> sent = new CompletableFuture<>();
    Transactions.whenOver(
        isCommitted -> {
          if (isCommitted && !rows.containsKey(entry.id())) {
            inOutbox.put(entry.id(), sent);
            if (rows.containsKey(entry.id())) { // sent meanwhile
              inOutbox.remove(entry.id());
            }
          }
        });
    return entry;
  }

  /** Waits for the tasks of committed transactions, which an outbox sends on its own thread. */
  void awaitOutbox() {
    for (Map.Entry<UUID, CompletableFuture<Void>> one : Map.copyOf(inOutbox).entrySet()) {
      if (!faults.isAway()) {
        one.getValue().completeOnTimeout(null, OUTBOX_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        inOutbox.remove(one.getKey());
      }
    }
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    try {
      faults.requireBroker();
      store(entry);
    } catch (TaskRefusedException e) {
      broker.add(
          null,
          null,
          "",
          () -> {
            throw e;
          }); // its caller has gone, so the next drain tells
    } catch (WarrenException e) {
      return CompletableFuture.failedFuture(e);
    }
    Optional.ofNullable(inOutbox.remove(entry.id())).ifPresent(sent -> sent.complete(null));
    warren.submitted();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public <R> TaskId<R> enqueue(TaskCall<R> call) {
    faults.requireBroker();
    Entry entry = entries.write(warren.seen(call, false), null);
    store(entry);
    warren.submitted();
    return TaskId.of(entry.id().toString(), call.task());
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    List<TaskId<R>> ids = new ArrayList<>();
    calls.forEach(call -> ids.add(enqueue(call)));
    return ids;
  }

  private void store(Entry entry) {
    Instant now = broker.now();
    try {
      NewRow row = read(entry.id(), (ObjectNode) StrictJson.read(entry.bytes()), now);
      NewRow first = add(row).added;
      boolean hasOwnArguments =
          first.task().id().equals(entry.id()) && row.task().options().flow().debounce() == null;
      if (hasOwnArguments
          && (!Envelope.mayBeEqual(json.readTree(first.args()), json.readTree(row.args()))
              || !Envelope.mayBeEqual(
                  json.readTree(first.kwargs()), json.readTree(row.kwargs())))) {
        throw new TaskRefusedException(
            entry.id().toString(), "its id, or its idempotency key, is that of another call");
      }
    } catch (RefusalException e) {
      throw new TaskRefusedException(entry.id().toString(), String.valueOf(e.getMessage()));
    }
  }

  private NewRow read(UUID id, ObjectNode entry, Instant now) {
    NewTask task = reader().readEntry(entry, now);
    return new NewRow(
        StoredTask.submitted(id, task.task(), task.queue(), task.options(), now, null),
        json.writeValueAsString(task.args()),
        json.writeValueAsString(task.kwargs()),
        now,
        true,
        null);
  }

  private NewRow readChild(UUID id, ObjectNode entry, Instant now) {
    try {
      return read(id, (ObjectNode) StrictJson.read(json.writeValueAsBytes(entry)), now);
    } catch (RefusalException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Answers the run of a durable task. */
  StepAnswer answer(StepRequest request) {
    synchronized (steps) {
      return new StepMachine(steps, this::readChild, broker.now()).answer(List.of(request)).get(0);
    }
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    UUID task = row(id).task.id();
    String text =
        new StepValues(warren.wire()).write("the value of signal '" + signal + "'", value, task);
    String refusal;
    synchronized (steps) {
      try {
        refusal =
            StepMachine.refusal(
                new StepMachine(steps, this::readChild, broker.now())
                    .signal(task, UUID.randomUUID(), signal.name(), text));
      } catch (IllegalArgumentException e) {
        refusal = e.getMessage();
      }
    }
    if (refusal != null) {
      throw new TaskRefusedException(id.toString(), refusal);
    }
    warren.submitted();
  }

  /** The rows, as the rules of durable tasks see them. */
  private final class Table implements MemorySteps.TaskTable {
    @Override
    public @Nullable StoredTask find(UUID id) {
      Row row = rows.get(id);
      return row == null ? null : row.task;
    }

    @Override
    public @Nullable NewRow added(UUID id) {
      Row row = rows.get(id);
      return row == null ? null : row.added;
    }

    @Override
    public void write(StoredTask task, boolean isReleased) {
      Row row = Objects.requireNonNull(rows.get(task.id()));
      row.task = task;
      if (isReleased && task.takesTurns()) {
        admission.leave(task, null);
      }
      if (isReleased && task.dueAt() != null) {
        publishWhenDue(row);
      }
    }

    @Override
    public void add(NewRow task) {
      MemoryStore.this.add(task);
    }

    @Override
    public void cancel(UUID id) {
      revoke(Objects.requireNonNull(rows.get(id)));
    }
  }

  /** Returns the task that a call leads to. */
  private Row add(NewRow added) {
    Row own = new Row(added);
    Row row = rows.computeIfAbsent(added.task().id(), id -> keys.take(own));
    if (row == own) {
      publishWhenDue(row);
    }
    return row;
  }

  private void publishWhenDue(Row row) {
    int dispatch = row.task.steps().current();
    broker.add(
        row.task.dueAt(),
        null,
        "",
        () -> {
          if (row.task.steps().current() == dispatch) { // else a signal has ended that wait
            becomeDue(row);
          }
        });
  }

  private void becomeDue(Row row) {
    StoredTask task = row.task;
    if (task.dueAt() != null && task.dueAt().isAfter(broker.now())) { // debounced meanwhile
      publishWhenDue(row);
    } else if (task.takesTurns() && !task.state().isFinished()) {
      admission.enter(task, () -> publish(row));
    } else {
      publish(row);
    }
  }

  private void publish(Row row) {
    synchronized (row) {
      row.isPublished = true;
    }
    if (faults.isFull(row.task.queue())) {
      faults.holdUntilHealed(() -> broker.add(null, null, "", () -> publish(row)));
    } else if (PlanFormat.is(row.task.task())) {
      synchronized (steps) {
        Optional.ofNullable(
                new PlanMachine(steps, this::readChild, broker.now()).advance(row.task.id()))
            .ifPresent(end -> apply(row, end));
      }
    } else if (!row.task.state().isFinished()) {
      warren
          .worker()
          .send(
              row.task.queue(),
              messages.of(
                  new Claim(
                      withoutLateExpiry(row.task),
                      row.added.args(),
                      row.added.kwargs(),
                      broker.now())),
              reply -> apply(row, reply));
    }
  }

  /** An expiry applies until a durable task's first run. */
  private static StoredTask withoutLateExpiry(StoredTask task) {
    return task.steps().isDurable()
        ? task.with(Resubmission.untimed(task.options(), task.options().origin()))
        : task;
  }

  private void apply(Row row, ReplyMessage reply) {
    apply(row, Objects.requireNonNull(updates.read(reply)));
  }

  private void apply(Row row, TaskUpdate update) {
    StoredTask before;
    StoredTask after;
    synchronized (steps) {
      synchronized (row) {
        before = row.task;
        after = TaskStateMachine.after(before, update, broker.now(), () -> 0.5);
        row.task = after;
      }
      if (!after.equals(before) && StepEnds.concerns(after)) {
        new StepEnds(steps, broker.now()).changed(List.of(after));
      }
    }
    if (after.takesTurns() && (after.state().isFinished() || after.retries() > before.retries())) {
      admission.leave(
          after,
          update.status() == dev.warren.wire.TaskStatus.FAILURE
              ? TurnNote.read(update.result())
              : null);
    }
    FollowUp followUp = after.options().onFailure();
    if (after.state() == TaskState.FAILED && followUp != null) {
      add(followUp.after(after, broker.now()));
    }
    if (after.state().isFinished()) {
      row.finished.complete(after);
    } else if (after.retries() > before.retries()) {
      publishWhenDue(row);
    }
  }

  /** Fires the ticks of the schedules that tasks declare. */
  void schedule(DeclaredSchedules schedules) {
    schedules
        .schedules()
        .forEach(
            (id, declared) -> {
              if (!declared.off()) {
                ObjectNode body = json.valueToTree(declared.definition());
                body.putIfAbsent("queue", body.stringNode(warren.consumed().get(0)));
                tickAfter(
                    new ScheduleReader(reader(), BINDER.get(), SchedulesProperties.defaults())
                        .read(id, body, broker.now()),
                    broker.now(),
                    null);
              }
            });
  }

  private void tickAfter(ScheduleDefinition schedule, Instant after, @Nullable Instant previous) {
    Instant tick = schedule.ticks().next(after);
    if (tick != null) {
      broker.add(
          schedule.ticks().fireTime(tick),
          null,
          "",
          () -> {
            add(
                new TickTasks(json)
                    .task(
                        schedule,
                        schedule.ticks().taskId(tick),
                        tick,
                        previous,
                        broker.now(),
                        null));
            tickAfter(schedule, tick, tick);
          });
    }
  }

  private Row row(TaskId<?> id) {
    Row row = known(id);
    if (row == null) {
      throw new NoSuchTaskException(id.toString());
    }
    return row;
  }

  private @Nullable Row known(TaskId<?> id) {
    faults.requireBroker();
    awaitOutbox();
    return rows.get(id.uuid());
  }

  private <R> TaskStatus<R> status(TaskId<R> id, StoredTask task) {
    return new ReportedStatus<>(
        id, json.readTree(json.writeValueAsString(StatusReport.of(task))), warren.wire());
  }

  @Override
  public <R> Optional<TaskStatus<R>> find(TaskId<R> id) {
    return Optional.ofNullable(known(id)).map(row -> status(id, row.task));
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    Row row = known(id);
    CompletableFuture<R> result =
        row == null
            ? CompletableFuture.failedFuture(new NoSuchTaskException(id.toString()))
            : row.finished.thenApply(
                task -> {
                  TaskStatus<R> status = status(id, task);
                  WarrenException failure = status.failure();
                  if (failure != null) {
                    throw failure;
                  }
                  return status.result();
                });
    return new MemoryResult<>(id.toString(), result, warren::drainUntil, () -> cancel(id))
        .reporting(() -> row == null ? Progress.UNKNOWN : status(id, row.task).progress());
  }

  @Override
  public boolean cancel(TaskId<?> id) {
    return revoke(row(id));
  }

  private boolean revoke(Row row) {
    boolean isUnfinished = !row.task.state().isFinished();
    String own = row.task.id().toString();
    warren.worker().revoke(own);
    apply(
        row,
        new ReplyMessage(
            own,
            dev.warren.wire.TaskStatus.REVOKED,
            null,
            TaskStateMachine.CANCELLED,
            null,
            0,
            null,
            null));
    return isUnfinished;
  }

  @Override
  public <R> TaskId<R> retry(TaskId<R> id) {
    Row row = row(id);
    if (!row.task.state().isFinished()) {
      throw new TaskRefusedException(
          id.toString(),
          "only a task that has finished can be run again; it is " + row.task.state());
    }
    UUID next = UUID.fromString(TaskIds.next());
    NewRow again =
        Resubmission.row(
            next, row.task, new Content(row.added.args(), row.added.kwargs()), broker.now());
    UUID taken;
    synchronized (steps) {
      taken = add(again).task.id();
      new StepEnds(steps, broker.now()).inherit(row.task, again);
    }
    if (!taken.equals(next)) {
      throw new TaskRefusedException(id.toString(), Resubmission.duplicateOf(taken));
    }
    warren.submitted();
    return id.withUuid(next);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay) {
    return enqueueAll(calls);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return result(id);
  }
}
