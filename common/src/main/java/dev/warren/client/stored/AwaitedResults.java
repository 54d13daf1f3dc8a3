package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Progress;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.PendingResult;
import dev.warren.client.submit.PoolContext;
import dev.warren.concurrent.TaskWaits;
import dev.warren.time.Deadline;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The handles of stored tasks. Thread-safe; never blocks.
 *
 * <p>An engine reports the changes of a task for {@link IntakeFormat#WATCH_FOR} after it was asked,
 * and this class asks again as often. So no engine keeps anything for a client, and a lost answer
 * or a lost engine only delays a result.
 *
 * <p>An engine that is the only one, and in this JVM, keeps the watch of a handle until its end.
 */
final class AwaitedResults {

  private static final int IDS_OF_A_REQUEST = 1000;
  private static final Duration GATHER = Duration.ofMillis(2);

  private static final Duration CANCEL_TIMEOUT = Duration.ofMinutes(2); // as for a direct task
  private static final Duration CANCEL_PAUSE = Duration.ofSeconds(2);
  private static final Logger log = LoggerFactory.getLogger(AwaitedResults.class);

  private final PoolContext warren;
  private final EngineLine line;
  private final Map<String, List<Handle<?>>> handles =
      new HashMap<>(); // guarded by this, as are the next three
  private @Nullable String correlationId;
  private @Nullable List<String> gathered;
  private boolean isBusy;

  AwaitedResults(PoolContext warren, EngineLine line) {
    this.warren = warren;
    this.line = line;
  }

  <R> AsyncResult<R> await(TaskId<R> id, BooleanSupplier isOnItsWay) {
    return add(new Handle<>(id, isOnItsWay, null));
  }

  /** The handle behind a follower only ends the watch; it never has the task's result. */
  <R> CompletableFuture<TaskStatus<R>> follow(
      TaskId<R> id, Follower<R> follower, BooleanSupplier isOnItsWay) {
    Handle<R> handle = add(new Handle<>(id, isOnItsWay, follower));
    var _ =
        handle
            .future()
            .whenComplete(
                (none, failure) -> Optional.ofNullable(failure).ifPresent(follower::fail));
    var ignored = follower.end().whenComplete((last, failure) -> handle.succeed(null));
    return follower.end();
  }

  private <R> Handle<R> add(Handle<R> handle) {
    synchronized (this) {
      if (handles.size() >= warren.settings().maxPending()) {
        throw new WarrenException(
            "this process waits for %d results of stored tasks already (warren.max-pending)"
                .formatted(handles.size()));
      }
      warren.requireOpen();
      handles.computeIfAbsent(handle.id(), first -> new ArrayList<>(1)).add(handle);
    }
    var _ = handle.future().whenComplete((value, failure) -> forget(handle));
    if (handle.watchLocally()) {
      var _ = correlationId(); // it ends the handle at the close
    } else {
      watchSoon(handle.id());
    }
    TaskWaits.made(handle.future(), handle::queue);
    return handle;
  }

  void endFollowers(WarrenException why) {
    all().stream()
        .filter(handle -> handle.follower != null && !handle.isOfTask)
        .forEach(handle -> handle.fail(why));
  }

  /**
   * Handles that follow each other closely share a request. After a quiet time, the first asks at
   * once.
   */
  private void watchSoon(String id) {
    boolean waits;
    synchronized (this) {
      if (gathered != null) {
        gathered.add(id);
        return;
      }
      waits = isBusy;
      gathered = new ArrayList<>(waits ? List.of(id) : List.of());
    }
    line.after(GATHER, new CompletableFuture<>(), () -> watch(takeGathered()));
    if (!waits) {
      watch(List.of(id));
    }
  }

  private synchronized List<String> takeGathered() {
    List<String> ids = Objects.requireNonNull(gathered);
    isBusy = ids.size() > 1;
    gathered = null;
    return ids;
  }

  private synchronized void forget(Handle<?> handle) {
    handles.computeIfPresent(
        handle.id(), (id, all) -> all.remove(handle) && all.isEmpty() ? null : all);
  }

  private synchronized List<Handle<?>> of(String id) {
    return List.copyOf(handles.getOrDefault(id, List.of()));
  }

  private synchronized List<Handle<?>> all() {
    return handles.values().stream().flatMap(List::stream).toList();
  }

  /** The first call begins to listen, and to repeat the requests. */
  private synchronized String correlationId() {
    if (correlationId == null) {
      CompletableFuture<Void> closed = line.future();
      correlationId =
          line.listen(
              reply -> {
                if (reply.error() == null) {
                  heard(EngineLine.value(reply));
                }
              },
              closed);
      var _ =
          closed.whenComplete((never, why) ->
              all()
                  .forEach(handle ->
                      handle.fail(
                          new PoolClosedException(
                              "closed before task "
                                  + handle.id()
                                  + " had a result; it stays stored"))));
      repeat();
    }
    return correlationId;
  }

  private void repeat() {
    line.after(
        IntakeFormat.WATCH_FOR,
        new CompletableFuture<>(),
        () -> {
          repeat();
          List<Handle<?>> all = all().stream().filter(handle -> !handle.watchLocally()).toList();
          all.stream()
              .filter(handle -> !handle.isDecoding && handle.patience.hasPassed())
              .forEach(handle -> handle.fail(line.silent()));
          watch(all.stream().map(Handle::id).distinct().toList());
        });
  }

  private void watch(List<String> ids) {
    for (int from = 0; from < ids.size(); from += IDS_OF_A_REQUEST) {
      List<String> some = ids.subList(from, Math.min(ids.size(), from + IDS_OF_A_REQUEST));
      CompletableFuture<Void> sent = new CompletableFuture<>();
      var _ =
          sent.whenComplete((never, why) -> {
            if (why instanceof EngineUnavailableException none) {
              some.forEach(id -> of(id).forEach(handle -> handle.fail(none)));
            }
          });
      line.send(Operation.WATCH, Map.of("ids", some, "seen", seen(some)), correlationId(), sent);
    }
  }

  /** For each task that has followers, the revision that all of them have; else an empty one. */
  private Map<String, String> seen(List<String> ids) {
    Map<String, String> seen = new HashMap<>();
    for (String id : ids) {
      for (Handle<?> handle : of(id)) {
        if (handle.follower != null) {
          seen.merge(id, handle.follower.revision(), (one, other) -> one.equals(other) ? one : "");
        }
      }
    }
    return seen;
  }

  private void heard(JsonNode answer) {
    if (answer.has("id")) {
      of(answer.path("id").asString("")).forEach(handle -> handle.update(answer));
      return;
    }
    answer.path("watched").forEach(id -> of(id.asString("")).forEach(Handle::isWatched));
    answer.path("unknown").forEach(id -> of(id.asString("")).forEach(Handle::unknown));
  }

  private final class Handle<R> extends FutureResult<R>
      implements GuardedHandle, LocalEngine.Watcher {

    private final TaskId<R> task;
    private final BooleanSupplier isOnItsWay;
    private final @Nullable Follower<R> follower;
    private final boolean isOfTask = TaskWaits.isInSlot();
    private volatile Deadline patience = patience(); // these four are written when an answer comes
    private volatile @Nullable Deadline mayStillArrive;
    private volatile @Nullable TaskStatus<R> latest;
    private volatile boolean isDecoding;
    private volatile @Nullable CompletableFuture<String> queue; // written by a worker's upkeep
    private final AtomicBoolean isWatchedLocally = new AtomicBoolean();
    private final List<Runnable> guards = new CopyOnWriteArrayList<>();

    @Override
    protected Set<String> awaitedQueues() {
      String name = queue();
      return name == null ? Set.of() : Set.of(name);
    }

    Handle(TaskId<R> task, BooleanSupplier isOnItsWay, @Nullable Follower<R> follower) {
      super(task.toString(), Callbacks.none(), warren.callbacks());
      this.task = task;
      this.isOnItsWay = isOnItsWay;
      this.follower = follower;
      accepted();
    }

    private Deadline patience() {
      return Deadline.in(warren.settings().publishTimeout().plus(IntakeFormat.WATCH_FOR));
    }

    /** Asks an engine; null until it has answered. */
    @Nullable String queue() {
      CompletableFuture<String> asked = queue;
      if (asked == null || asked.isCompletedExceptionally()) {
        asked =
            line.ask(Operation.FIND, Map.of("id", id()))
                .thenApply(status -> status.path("queue").asString(""));
        queue = asked;
      }
      return asked.isDone() && !asked.isCompletedExceptionally() ? asked.join() : null;
    }

    /** Returns whether an engine in this JVM watches the task, so that no request is needed. */
    boolean watchLocally() {
      LocalEngine engine = follower == null ? line.onlyEngine() : null;
      if (engine != null && isWatchedLocally.compareAndSet(false, true)) {
        Runnable cancel = engine.watch(task.uuid(), this);
        var _ = future().whenComplete((value, failure) -> cancel.run());
        return true;
      }
      return isWatchedLocally.get();
    }

    @Override
    public void stopped() {
      isWatched();
      isWatchedLocally.set(false);
    }

    void isWatched() {
      patience = patience();
    }

    /** The task may have left an outbox since the engine looked, so one answer is not enough. */
    @Override
    public void unknown() {
      warren.results().later(this::failUnlessOnItsWay);
    }

    private void failUnlessOnItsWay() {
      Deadline grace = mayStillArrive;
      if (isOnItsWay.getAsBoolean()) {
        mayStillArrive = null;
      } else if (grace == null) {
        mayStillArrive = Deadline.in(IntakeFormat.WATCH_FOR);
      } else if (grace.hasPassed()) {
        fail(new NoSuchTaskException(id()));
      }
    }

    /** Keeps the application's codecs and deserializers off the engine's writer. */
    @Override
    public void report(JsonNode json) {
      JsonNode result = json.path("result");
      if (result.isMissingNode()
          || result.isNull()
          || warren.wire().plainValues().read(result, task.resultType()) != null) {
        update(json);
      } else {
        warren.results().later(() -> update(json));
      }
    }

    void update(JsonNode json) {
      TaskStatus<R> status = new ReportedStatus<>(task, json, warren.wire());
      latest = status;
      if (follower != null) {
        follower.offer(status, json.path("revision").asString(""));
        if (status.state().isFinished()) {
          succeed(null);
        }
      } else if (!warren.wire().payloads().mayBlock(json.path("result"))) {
        end(status);
      } else if (!isDecoding) {
        isDecoding = true;
        warren.results().later(() -> end(status));
      }
    }

    private void end(TaskStatus<R> status) {
      try {
        if (status.state() == TaskStatus.State.SUCCEEDED) {
          succeed(status.result());
        } else if (status.state().isFinished()) {
          fail(
              Objects.requireNonNullElseGet(
                  status.failure(), () -> PendingResult.failure(id(), false, null)));
        }
      } catch (WarrenException e) {
        fail(e);
      }
    }

    @Override
    public Progress progress() {
      TaskStatus<R> status = latest;
      return status == null ? Progress.UNKNOWN : status.progress();
    }

    @Override
    public void beforeCancel(Runnable guard) {
      guards.add(guard);
    }

    @Override
    public boolean cancel() {
      guards.forEach(Runnable::run);
      boolean isFirst = fail(new TaskRevokedException(id(), "cancelled by its caller"));
      if (isFirst) {
        CompletableFuture<JsonNode> cancelled = line.future();
        var _ =
            cancelled.whenComplete((answer, failure) -> {
              if (failure != null) {
                log.warn(
                    "Failed to cancel task {}, which may still run: {}",
                    id(),
                    failure.getMessage());
              }
            });
        askToCancel(cancelled, Deadline.in(CANCEL_TIMEOUT));
      }
      return isFirst;
    }

    /** Asks again while the broker or the engines are unavailable. */
    private void askToCancel(CompletableFuture<JsonNode> cancelled, Deadline deadline) {
      var _ =
          line.ask(Operation.CANCEL, Map.of("id", id()))
              .whenComplete((answer, failure) -> {
                if (failure == null) {
                  cancelled.complete(answer);
                } else if (deadline.hasPassed()
                    || failure instanceof NoSuchTaskException
                    || failure instanceof TaskRefusedException) {
                  cancelled.completeExceptionally(failure);
                } else {
                  line.after(CANCEL_PAUSE, cancelled, () -> askToCancel(cancelled, deadline));
                }
              });
    }

    @Override
    protected String whereabouts() {
      return Objects.toString(latest, "task " + id() + " is stored, and has not finished");
    }
  }
}
