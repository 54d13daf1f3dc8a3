package dev.warren.test.rig;

import dev.warren.AsyncResult;
import dev.warren.Schedules;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.StreamPage;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.client.stored.ForwardingTasks;
import dev.warren.client.stored.Intake;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The stored tasks of a {@link ProbeWarren}. Thread-safe. */
final class ProbeTasks extends ForwardingTasks implements Intake {
  private final Rig rig;
  private final ProbeWarren warren;
  private final StoredTasks tasks;
  private final Intake intake;

  ProbeTasks(Rig rig, ProbeWarren warren) {
    this.rig = rig;
    this.warren = warren;
    this.tasks = rig.client.stored();
    this.intake = Intake.of(tasks);
  }

  @Override
  protected StoredTasks others() {
    return tasks;
  }

  @Override
  public StoredTasks atOnce() {
    return this;
  }

  private <R> TaskCall<R> seen(TaskCall<R> given, boolean isTransactional) {
    TaskCall<R> call = warren.interceptors().apply(given);
    if (!call.task().name().equals(Schedules.TASK)) {
      warren.record(call, isTransactional);
    }
    return call;
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    return enqueueAll(calls, entry -> false);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay) {
    List<TaskCall<R>> all = new ArrayList<>();
    calls.forEach(call -> all.add(seen(call, false)));
    List<TaskId<R>> ids =
        intake.enqueueAll(
            all,
            entry -> {
              rig.underWay.outboxes.written(entry.id());
              boolean isTaken = goesAnotherWay.test(entry);
              if (!isTaken) {
                rig.site.transport.requireUp();
              }
              rig.called(entry);
              return isTaken;
            });
    ids.forEach(id -> rig.runs.submitted(id.toString()));
    rig.submitted();
    return ids;
  }

  @Override
  public <T extends @Nullable Object, R> StoredMap<R> map(
      TaskCall<R> call, Iterable<T> items, int chunkSize) {
    rig.site.transport.requireUp();
    Iterable<T> recorded =
        () ->
            StreamSupport.stream(items.spliterator(), false)
                .peek(item -> record(call, item))
                .iterator();
    // A key compares the items only if they are a collection.
    boolean isCompared = call.idempotencyKey() != null && items instanceof Collection<T>;
    StoredMap<R> map =
        warren.mapping(() -> {
          StoredMap<R> stored = super.map(call, isCompared ? items : recorded, chunkSize);
          if (isCompared) {
            items.forEach(item -> record(call, item));
          }
          return stored;
        });
    rig.submitted();
    return new ProbeMap<>(map, rig);
  }

  private void record(TaskCall<?> call, @Nullable Object item) {
    List<@Nullable Object> arguments = new ArrayList<>(call.args());
    arguments.add(item);
    warren.record(call.task().with(arguments.toArray()), false);
  }

  @Override
  public <R> Optional<StoredMap<R>> findMap(String id, TaskRef<R> task) {
    return super.findMap(id, task).map(map -> new ProbeMap<>(map, rig));
  }

  // --- calls in transactions ---------------------------------------------------------------------

  @Override
  public Entry write(TaskCall<?> call) {
    Entry entry = intake.write(seen(call, true));
    rig.called(entry);
    rig.underWay.outboxes.written(entry.id());
    rig.runs.submitted(entry.id().toString());
    Transactions.whenOver(isCommitted -> {
      if (isCommitted) {
        rig.submitted();
      }
    });
    return entry;
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(rig.site.transport::requireUp, Runnable::run)
            .thenCompose(up -> intake.send(entry))
            .thenRun(() -> rig.underWay.storedUnseen(entry.id()));
    Patience.await("the engine has stored task " + entry.id(), sent::isDone);
    rig.submitted();
    return sent;
  }

  /** Waits while the broker is stopped, because an outbox would try again only after seconds. */
  @Override
  public CompletableFuture<Void> commit(Entry entry) {
    return rig.brokerIsBack()
        .thenRun(() -> rig.underWay.outboxes.requireOwn(entry.id()))
        .thenCompose(own -> intake.commit(entry))
        .thenRun(() -> {
          rig.underWay.storedUnseen(entry.id());
          rig.submittedInTheBackground();
        });
  }

  @Override
  public Runnable reserveIds(List<Entry> entries) {
    return intake.reserveIds(entries);
  }

  @Override
  public void fedBy(BooleanSupplier hasRows) {
    rig.underWay.outboxes.add(hasRows);
  }

  // --- tasks that exist --------------------------------------------------------------------------

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return result(id, () -> false);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return rig.handles.of(intake.result(id, isOnItsWay));
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener, BooleanSupplier isOnItsWay) {
    return intake.watch(id, listener, isOnItsWay);
  }

  /** A test sees what its transactions have committed, so that it does not depend on chance. */
  @Override
  protected void beforeQuery(boolean isForChange) {
    rig.site.transport.requireUp();
    if (!rig.drain.isInside()) {
      rig.drain.settle();
    }
  }

  @Override
  protected void afterChange() {
    rig.submitted();
  }

  @Override
  public <T> Optional<T> value(TaskId<?> id, TaskValue<T> value, Duration wait) {
    return awaited(id, wait, () -> super.value(id, value, Duration.ZERO), Optional::isPresent);
  }

  @Override
  public <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    return awaited(
        id,
        wait,
        () -> super.read(id, stream, after, Duration.ZERO),
        page -> page.isLast() || !page.events().isEmpty());
  }

  /** A reader that waits runs what is due, because nothing else would. */
  private <T> T awaited(TaskId<?> id, Duration wait, Supplier<T> read, Predicate<T> isThere) {
    T found = read.get();
    if (isThere.test(found) || wait.isZero() || wait.isNegative()) {
      return found;
    }
    rig.drain.until(() -> isThere.test(read.get()));
    found = read.get();
    if (!isThere.test(found) && wait.equals(ChronoUnit.FOREVER.getDuration())) {
      throw new AssertionError(
          "task %s says no more, and nothing is due: it waits for a signal or a later time (advance the probe)"
              .formatted(id));
    }
    return found;
  }
}
