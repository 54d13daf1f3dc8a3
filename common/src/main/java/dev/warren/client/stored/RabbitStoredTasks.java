package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.client.submit.ClientContext;
import dev.warren.client.submit.SendGuard;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskIds;
import dev.warren.wire.step.StepValues;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The implementation of {@link StoredTasks} on a broker. Thread-safe. */
public final class RabbitStoredTasks implements StoredTasks, Intake, AutoCloseable {

  /** How many tasks of one {@link #enqueueAll} are on their way at most. */
  private static final int WINDOW = 2000;

  private final ClientContext warren;
  private final EntryWriter entries;
  private final EngineLine line;
  private final IntakeSender sender;
  private final AwaitedResults results;

  /** Touches the broker only when it is first used. */
  public RabbitStoredTasks(ClientContext warren) {
    this.warren = warren;
    this.entries = new EntryWriter(warren.wire(), warren.broker().settings().defaultQueue());
    this.line = new EngineLine(warren);
    this.sender = new IntakeSender(line, warren.broker().settings());
    this.results = new AwaitedResults(warren, line);
  }

  @Override
  public Entry write(TaskCall<?> call) {
    TaskCall<?> sent = warren.interceptors().apply(call);
    Entry entry = entries.write(sent, warren.telemetry().traceParent());
    CallCheck.require(entry.id(), sent, warren.wire().clock().now());
    return entry;
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    return evenIfRefused(sender.send(entry, false));
  }

  @Override
  public CompletableFuture<Void> commit(Entry entry) {
    return evenIfRefused(sender.send(entry, true));
  }

  private static CompletableFuture<Void> evenIfRefused(CompletableFuture<Void> sent) {
    return sent.exceptionallyCompose(
        failure ->
            failure instanceof TaskRefusedException
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
  }

  @Override
  public <R> TaskId<R> enqueue(TaskCall<R> call) {
    return enqueueAll(List.of(call)).get(0);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    return enqueueAll(calls, entry -> false);
  }

  @Override
  public <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay) {
    List<TaskId<R>> ids = new ArrayList<>();
    Deque<CompletableFuture<Void>> open = new ArrayDeque<>();
    try {
      for (TaskCall<R> call : calls) {
        Entry entry = write(call);
        sender.requireRoom();
        ids.add(TaskId.of(entry.id().toString(), call.task()));
        if (!goesAnotherWay.test(entry)) {
          open.add(sender.send(entry, false));
        }
        if (open.size() == WINDOW) {
          await(open.remove());
        }
      }
      for (CompletableFuture<Void> sent : open) {
        await(sent);
      }
      return ids;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ids.isEmpty()
          ? new WarrenException("interrupted: nothing was added", e)
          : new OutcomeUnknownException(ids.get(ids.size() - 1).toString(), e);
    }
  }

  @Override
  public <R> Optional<TaskStatus<R>> find(TaskId<R> id) {
    try {
      return Optional.of(
          new ReportedStatus<>(
              id, ask(Operation.FIND, Map.of("id", id.toString())), warren.wire()));
    } catch (NoSuchTaskException e) {
      return Optional.empty();
    }
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    return results.await(id, () -> false);
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return results.await(id, isOnItsWay);
  }

  @Override
  public boolean cancel(TaskId<?> id) {
    SendGuard.announce("cancels a task");
    try {
      return ask(Operation.CANCEL, Map.of("id", id.toString())).path("unfinished").asBoolean(false);
    } catch (EngineUnavailableException e) {
      throw new EngineUnavailableException(
          "the outcome is unknown: task %s may be cancelled or not, also later; cancel it again. %s"
              .formatted(id, e.getMessage()));
    }
  }

  @Override
  public <R> TaskId<R> retry(TaskId<R> id) {
    SendGuard.announce("retries a task");
    UUID next =
        TaskIds.at(System.currentTimeMillis(), 7); // a request that is sent twice adds one task
    try {
      ask(Operation.RETRY, Map.of("id", id.toString(), "as", next.toString()));
    } catch (EngineUnavailableException e) {
      throw new OutcomeUnknownException(
          "task %s may have been retried or not; look up task %s before you retry it again"
              .formatted(id, next),
          next.toString(),
          e);
    }
    return id.withUuid(next);
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    SendGuard.announce("sends a signal");
    String json =
        new StepValues(warren.wire())
            .write("the value of signal '" + signal + "'", value, id.uuid());
    try {
      ask(
          Operation.SIGNAL,
          Map.of("id", id.toString(), "name", signal.name(), "value", json, "key", TaskIds.next()));
    } catch (EngineUnavailableException e) {
      throw new OutcomeUnknownException(
          "task %s may have got signal '%s' or not: %s".formatted(id, signal, e.getMessage()),
          id.toString(),
          e);
    }
  }

  @Override
  public boolean resume(TaskId<?> id) {
    SendGuard.announce("resumes a task");
    return ask(Operation.RESUME, Map.of("id", id.toString())).path("held").asBoolean(false);
  }

  @Override
  public boolean fail(TaskId<?> id, boolean undo) {
    SendGuard.announce("fails a task");
    return ask(Operation.FAIL, Map.of("id", id.toString(), "undo", undo))
        .path("held")
        .asBoolean(false);
  }

  private JsonNode ask(Operation operation, Map<String, ?> members) {
    try {
      return await(line.ask(operation, members));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WarrenException("interrupted while waiting for an engine's answer", e);
    }
  }

  /** Each of these futures ends by a timeout of its own. */
  private static <T extends @Nullable Object> T await(CompletableFuture<T> answer)
      throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      WarrenException failure =
          e.getCause() instanceof WarrenException known
              ? known
              : new WarrenException("the call failed", e);
      failure.setStackTrace(new Throwable().getStackTrace()); // the caller's, not the timer's
      throw failure;
    }
  }

  @Override
  public void close() {
    line.close();
    sender.sendWaiting();
  }
}
