package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.BulkResult;
import dev.warren.Limits;
import dev.warren.Page;
import dev.warren.PartlyStoredException;
import dev.warren.ReferencedMethod;
import dev.warren.RepairChoice;
import dev.warren.Schedules;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.StreamPage;
import dev.warren.TaskCall;
import dev.warren.TaskCount;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStep;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.client.stored.IntakeSender.Origin;
import dev.warren.client.submit.PoolContext;
import dev.warren.client.submit.SendGuard;
import dev.warren.concurrent.TaskWaits;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.transport.Transport;
import dev.warren.wire.ClientAction;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.Causes;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.step.StepValues;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The implementation of {@link StoredTasks}. Thread-safe. */
public final class ClientStoredTasks implements StoredTasks, Intake, AutoCloseable {

  /** How many tasks of one {@link #enqueueAll} are on their way at most. */
  private static final int WINDOW = 2000;

  private static final long WINDOW_BYTES = 4 * 1024 * 1024;

  private static final Logger log = LoggerFactory.getLogger(ClientStoredTasks.class);

  private final PoolContext warren;
  private final EntryWriter entries;
  private final EngineLine line;
  private final EngineLine.Sender sender;
  private final AwaitedResults results;
  private final Management management;
  private final AtomicLong ends = new AtomicLong(); // of all followers

  /** Touches the broker only when it is first used. */
  public ClientStoredTasks(PoolContext warren, Transport transport) {
    this.warren = warren;
    this.entries = new EntryWriter(warren.wire(), warren.settings().defaultQueue());
    this.line =
        EngineLine.of(
            transport,
            warren.wire(),
            warren::timer,
            ReplyListener.OF_CLIENTS,
            warren.settings().intake());
    this.sender = line.sender(warren.settings());
    this.results = new AwaitedResults(warren, line);
    this.management = new Management(line, warren.wire(), this);
  }

  @Override
  public Entry write(TaskCall<?> call) {
    ReferencedMethod.requireRegistered(call.task());
    TaskCall<?> sent = warren.interceptors().apply(call);
    Entry entry = entries.write(sent, warren.telemetry().traceParent());
    CallCheck.require(entry.id(), sent, warren.wire().clock().now());
    JsonNode parsed = CallCheck.requireReadable(entry, sent);
    if (sent.idempotencyKey() == null && sent.id() == null) {
      return new Entry(entry.id(), entry.bytes(), parsed, false);
    }
    boolean isGiven = sent.id() != null;
    UUID id = isGiven ? entry.id() : CallIds.ofCall(entry.id(), parsed);
    ((ObjectNode) parsed).put("id", id.toString()).put(IntakeFormat.KEY_ID, entry.id().toString());
    return new Entry(id, IntakeFormat.withOwnId(entry.bytes(), id), parsed, isGiven);
  }

  @Override
  public Runnable reserveIds(List<Entry> all) {
    return ReservedIds.of(line, all.stream().filter(Entry::hasGivenId).toList())::release;
  }

  @Override
  public CompletableFuture<Void> send(Entry entry) {
    return evenIfRefused(entry, sender.send(entry, Origin.TRANSACTION, false));
  }

  @Override
  public CompletableFuture<Void> commit(Entry entry) {
    return evenIfRefused(entry, sender.send(entry, Origin.OUTBOX, false));
  }

  @Override
  public long unanswered() {
    return sender.unanswered();
  }

  private static CompletableFuture<Void> evenIfRefused(Entry entry, CompletableFuture<Void> sent) {
    return sent.exceptionallyCompose(failure -> {
      Throwable cause = Causes.unwrap(failure);
      if (!(cause instanceof TaskRefusedException refused)) {
        return CompletableFuture.failedFuture(failure);
      }
      if (entry.changesSchedule()) {
        log.error("A transaction has committed, but {}", refused.reason());
      }
      return CompletableFuture.completedFuture(null);
    });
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
    Deque<Sent> open = new ArrayDeque<>();
    long bytes = 0;
    boolean isSingle = calls instanceof Collection<?> all && all.size() == 1;
    try {
      for (TaskCall<R> call : calls) {
        Entry entry = write(Objects.requireNonNull(call, "a call is null"));
        while (!open.isEmpty()
            && (open.size() >= Math.min(WINDOW, sender.room()) || bytes >= WINDOW_BYTES)) {
          bytes -= open.element().bytes;
          awaitOldest(open);
        }
        if (!entry.changesSchedule()) {
          sender.requireRoom();
        }
        if (!goesAnotherWay.test(entry)) {
          open.add(
              new Sent(
                  ids.size(), entry.bytes().length, sender.send(entry, Origin.CALLER, isSingle)));
          bytes += entry.bytes().length;
        }
        ids.add(TaskId.of(entry.id().toString(), call.task()));
      }
      while (!open.isEmpty()) {
        awaitOldest(open);
      }
      return ids;
    } catch (RuntimeException e) {
      throw withStoredCalls(e, ids, open);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ids.isEmpty()
          ? new WarrenException("interrupted: nothing was added", e)
          : withStoredCalls(
              new OutcomeUnknownException(ids.get(ids.size() - 1).toString(), e), ids, open);
    }
  }

  /** The call with this number in its {@link #enqueueAll}. */
  private record Sent(int number, int bytes, CompletableFuture<Void> stored) {}

  private static void awaitOldest(Deque<Sent> open) throws InterruptedException {
    EngineLine.await(open.element().stored);
    open.remove();
  }

  /** Waits for the calls that are on their way, each of which has a timeout. */
  private static RuntimeException withStoredCalls(
      RuntimeException failure, List<? extends TaskId<?>> ids, Deque<Sent> open) {
    Map<Integer, TaskId<?>> stored = new HashMap<>();
    Map<Integer, TaskId<?>> unknown = new HashMap<>();
    for (int number = 0; number < ids.size(); number++) {
      stored.put(number, ids.get(number));
    }
    for (Sent sent : open) {
      try {
        sent.stored.get();
      } catch (ExecutionException | InterruptedException e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        stored.remove(sent.number);
        if (!IntakeSender.isCertain(e.getCause())) {
          unknown.put(sent.number, ids.get(sent.number));
        }
      }
    }
    if (stored.size() + unknown.size() > (failure instanceof OutcomeUnknownException ? 1 : 0)) {
      failure.addSuppressed(new PartlyStoredException(stored, unknown));
    }
    return failure;
  }

  @Override
  public <T extends @Nullable Object, R> StoredMap<R> map(
      TaskCall<R> call, Iterable<T> items, int chunkSize) {
    return maps().store(call, items, chunkSize);
  }

  @Override
  public <R> Optional<StoredMap<R>> findMap(String id, TaskRef<R> task) {
    return maps().find(id, task);
  }

  private ClientMaps maps() {
    return new ClientMaps(warren, line, entries);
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
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener) {
    return watch(id, listener, () -> false);
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener, BooleanSupplier isOnItsWay) {
    return results.follow(id, new Follower<>(listener), isOnItsWay);
  }

  @Override
  public Page<TaskStatus<?>> search(TaskQuery query) {
    return management.search(query);
  }

  @Override
  public TaskCount count(TaskQuery query) {
    return management.count(query);
  }

  @Override
  public List<TaskStep> steps(TaskId<?> id) {
    return management.steps(id);
  }

  @Override
  public BulkResult cancelAll(TaskQuery query) {
    return management.bulk("CANCEL", query, Map.of());
  }

  @Override
  public BulkResult retryAll(TaskQuery query) {
    return management.bulk("RETRY", query, Map.of());
  }

  @Override
  public BulkResult deleteAll(TaskQuery query) {
    return management.bulk("DELETE", query, Map.of());
  }

  @Override
  public BulkResult resumeAll(TaskQuery query) {
    return management.bulk("RESUME", query, Map.of());
  }

  @Override
  public BulkResult resumeAll(TaskQuery query, RepairChoice choice) {
    return management.bulk("RESUME", query, members(choice));
  }

  private static Map<String, String> members(RepairChoice choice) {
    String step = choice.step();
    return step == null ? Map.of("keep", "true") : Map.of("from", step);
  }

  @Override
  public void pauseQueue(String queue, String reason) {
    management.change(ClientAction.PAUSE_QUEUE, Map.of("queue", queue, "reason", reason));
  }

  @Override
  public void resumeQueue(String queue) {
    management.change(ClientAction.RESUME_QUEUE, Map.of("queue", queue));
  }

  @Override
  public Schedules schedules() {
    return new ClientSchedules(this, management);
  }

  @Override
  public Limits limits() {
    return new ClientLimits(management, call -> {});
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
    return retry(Operation.RETRY, id).orElseThrow();
  }

  @Override
  public <R> Optional<TaskId<R>> retryUnlessRetried(TaskId<R> id) {
    return retry(Operation.RETRY_UNLESS_RETRIED, id);
  }

  private <R> Optional<TaskId<R>> retry(Operation operation, TaskId<R> id) {
    SendGuard.announce("retries a task");
    UUID next =
        TaskIds.at(System.currentTimeMillis(), 7); // a request that is sent twice adds one task
    try {
      JsonNode answer = ask(operation, Map.of("id", id.toString(), "as", next.toString()));
      return answer.path("retried").asBoolean(true)
          ? Optional.of(id.withUuid(next))
          : Optional.empty();
    } catch (EngineUnavailableException e) {
      throw new OutcomeUnknownException(
          "task %s may have been retried or not; look up task %s before you retry it again"
              .formatted(id, next),
          next.toString(),
          e);
    }
  }

  @Override
  public <T> void signal(TaskId<?> id, Signal<T> signal, T value) {
    SendGuard.announce("sends a signal");
    String json =
        new StepValues(warren.wire())
            .write(
                "the value of signal '" + signal + "'",
                CheckedValue.of(value, signal.type()),
                id.uuid());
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
  public <T> Optional<T> value(TaskId<?> id, TaskValue<T> value, Duration wait) {
    return reader().value(id, value, wait);
  }

  @Override
  public <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    return reader().read(id, stream, after, wait);
  }

  @Override
  public boolean resume(TaskId<?> id) {
    SendGuard.announce("resumes a task");
    return ask(Operation.RESUME, Map.of("id", id.toString())).path("held").asBoolean(false);
  }

  @Override
  public boolean resume(TaskId<?> id, RepairChoice choice) {
    SendGuard.announce("resumes a task");
    Map<String, String> request = new HashMap<>(members(choice));
    request.put("id", id.toString());
    return ask(Operation.RESUME, request).path("held").asBoolean(false);
  }

  @Override
  public boolean fail(TaskId<?> id, boolean undo) {
    SendGuard.announce("fails a task");
    return ask(Operation.FAIL, Map.of("id", id.toString(), "undo", undo))
        .path("held")
        .asBoolean(false);
  }

  private OutputReader reader() {
    long begun = ends.get();
    return new OutputReader(
        (operation, members) -> {
          if (ends.get() != begun && !TaskWaits.isInSlot()) {
            throw stopping();
          }
          return ask(operation, members);
        },
        warren.wire());
  }

  @Override
  public void endFollowers() {
    ends.incrementAndGet();
    results.endFollowers(stopping());
  }

  private static WarrenException stopping() {
    return new WarrenException.PoolClosedException(
        "this application stops; the task goes on, and another instance can follow it");
  }

  private JsonNode ask(Operation operation, Map<String, ?> members) {
    return EngineLine.answer(line.ask(operation, members));
  }

  @Override
  public void close() {
    line.close();
    sender.close();
  }
}
