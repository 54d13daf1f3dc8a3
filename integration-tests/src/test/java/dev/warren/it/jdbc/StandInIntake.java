package dev.warren.it.jdbc;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.client.stored.ForwardingTasks;
import dev.warren.client.stored.Intake;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An intake that sends as a test says, where the broker could not hang on cue, or keep up. */
final class StandInIntake extends ForwardingTasks implements Intake {
  private final @Nullable StoredTasks real;
  private final Function<Entry, CompletableFuture<Void>> send;

  /**
   * @param real writes the entries; null if the test enqueues nothing
   */
  StandInIntake(@Nullable StoredTasks real, Function<Entry, CompletableFuture<Void>> send) {
    this.real = real;
    this.send = send;
  }

  @Override
  protected StoredTasks others() {
    return Objects.requireNonNull(real);
  }

  @Override
  public StoredTasks atOnce() {
    return this;
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    return others().enqueueAll(calls);
  }

  @Override
  public Entry write(TaskCall<?> call) {
    return Intake.of(others()).write(call);
  }

  @Override
  public Runnable reserveIds(List<Entry> entries) {
    return Intake.of(others()).reserveIds(entries);
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    return send.apply(entry);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay) {
    return Intake.of(others()).enqueueAll(calls, goesAnotherWay);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return Intake.of(others()).result(id, isOnItsWay);
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener, BooleanSupplier isOnItsWay) {
    throw new UnsupportedOperationException();
  }
}
