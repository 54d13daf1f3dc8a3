package dev.warren.test.memory;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.PoolScope;
import dev.warren.Progress;
import dev.warren.QueueStatus;
import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WorkerPool;
import dev.warren.client.PoolExecutorService;
import dev.warren.client.result.PendingResult;
import dev.warren.client.submit.Messages;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.wire.CallEncoder;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.celery.Canvas;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Direct tasks in memory. A map or a stream sends each item as a task, and reads its input at once.
 */
final class MemoryPool implements WorkerPool {

  private final MemoryWarren warren;
  private final String queue;
  private final PoolLifecycle life;
  private final Set<AsyncResult<?>> open = ConcurrentHashMap.newKeySet();

  MemoryPool(MemoryWarren warren, String queue) {
    this.warren = warren;
    this.queue = queue;
    this.life = new PoolLifecycle(queue);
  }

  /** The tasks behind one handle. */
  private final class Call {

    private final String id = TaskIds.next();
    private final List<String> ids = new CopyOnWriteArrayList<>();
    private volatile Progress progress = Progress.UNKNOWN;
    private volatile boolean isCancelled;

    /** Sends a task. The future has its result as JSON. */
    CompletableFuture<JsonNode> send(TaskCall<?> call, List<?> leading, @Nullable String parent) {
      CompletableFuture<JsonNode> result = new CompletableFuture<>();
      String target = Objects.requireNonNullElse(call.queue(), queue);
      TaskMessage alone = Messages.of(ids.isEmpty() ? id : TaskIds.next(), call);
      ids.add(alone.id());
      try {
        Canvas place = new Canvas(parent, parent, null, null, List.of(), List.of(), List.of());
        TaskMessage encoded = CallEncoder.encode(alone.in(place), warren.wire().payloads(), false);
        List<@Nullable Object> args = new ArrayList<>(leading);
        args.addAll(encoded.args());
        TaskMessage task =
            encoded.calling(alone.task(), args, encoded.kwargs()).replyingTo("warren.reply.test");
        if (parent == null) {
          warren.requireRoom(target, target.equals(queue));
        }
        if (!isCancelled) {
          warren
              .worker()
              .send(
                  target,
                  warren.wire().writeTask(task),
                  reply -> heard(call, reply, target, result));
        }
      } catch (WarrenException e) {
        result.completeExceptionally(e);
      }
      return result;
    }

    private void heard(
        TaskCall<?> call, ReplyMessage reply, String target, CompletableFuture<JsonNode> result) {
      JsonNode value = reply.result() instanceof JsonNode json ? json : NullNode.getInstance();
      switch (reply.status()) {
        case SUCCESS -> result.complete(value);
        case PROGRESS ->
            progress = new Progress(value.path("current").asLong(0), value.path("total").asLong(0));
        case FAILURE, REVOKED ->
            result.completeExceptionally(
                PendingResult.failure(
                    reply.taskId(), reply.status() == TaskStatus.REVOKED, reply.error()));
        case STARTED, RETRY -> {}
      }
      TaskCall<?> followUp = call.followUp();
      if (followUp != null && reply.status() == TaskStatus.FAILURE) {
        var unused =
            new Call()
                .send(
                    followUp.queue() == null ? followUp.onQueue(target) : followUp,
                    List.of(),
                    reply.taskId());
      }
    }

    <R> CompletableFuture<R> bound(TaskRef<R> task, CompletableFuture<JsonNode> json) {
      return json.thenApply(
          value -> {
            try {
              JsonNode plain = warren.wire().payloads().decode(value);
              return warren.wire().mapper().treeToValue(plain, task.resultType());
            } catch (JacksonException e) {
              throw new EncodingException(
                  "the result of task %s (%s) is not a %s: %s"
                      .formatted(id, task, task.resultType().toCanonical(), e.getOriginalMessage()),
                  e);
            }
          });
    }

    <R> CompletableFuture<R> result(TaskCall<R> call) {
      return bound(call.task(), send(call, List.of(), null));
    }

    <R> AsyncResult<R> handle(CompletableFuture<R> result, Callbacks<? super R> callbacks) {
      life.begin();
      MemoryResult<R> handle =
          new MemoryResult<>(
                  id,
                  result,
                  warren::drainUntil,
                  () -> {
                    isCancelled = true;
                    ids.forEach(warren.worker()::revoke);
                  })
              .reporting(() -> progress)
              .calling(callbacks);
      open.add(handle);
      var unused =
          result.whenComplete(
              (value, failure) -> {
                open.remove(handle);
                life.end();
              });
      warren.submitted();
      return handle;
    }

    String last() {
      return ids.isEmpty() ? id : ids.get(ids.size() - 1);
    }
  }

  private Call begin() {
    life.requireRunning();
    return new Call();
  }

  private <R> TaskCall<R> seen(TaskCall<R> call) {
    return warren.seen(call, false);
  }

  /** Fails with the first failure, once all have ended. */
  private static <R> CompletableFuture<List<@Nullable R>> all(List<CompletableFuture<R>> each) {
    return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
        .handle(
            (done, failure) -> each.stream().<@Nullable R>map(CompletableFuture::join).toList());
  }

  @Override
  public String queueName() {
    return queue;
  }

  @Override
  public <R> AsyncResult<R> applyAsync(TaskCall<R> call) {
    Call one = begin();
    return one.handle(one.result(seen(call)), call.callbacks());
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chain<R> chain) {
    Call one = begin();
    List<Chain.Link> links = chain.links();
    CompletableFuture<JsonNode> last = one.send(seen(links.get(0).call()), List.of(), null);
    for (Chain.Link link : links.subList(1, links.size())) {
      TaskCall<?> next = seen(link.call());
      last =
          last.thenCompose(
              before ->
                  one.send(next, link.takesResult() ? List.of(before) : List.of(), one.last()));
    }
    return one.handle(one.bound(chain.last().task(), last), chain.last().callbacks());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> applyAsync(Group<R> group) {
    Call one = begin();
    return one.handle(
        all(group.calls().stream().map(call -> one.result(seen(call))).toList()), Callbacks.none());
  }

  @Override
  public <R> AsyncResult<R> applyAsync(Chord<R> chord) {
    Call one = begin();
    TaskCall<R> callback = seen(chord.callback());
    CompletableFuture<JsonNode> last =
        all(chord.group().calls().stream()
                .map(call -> one.send(seen(call), List.of(), null))
                .toList())
            .exceptionally(
                failure -> {
                  throw new TaskFailedException(
                      one.id,
                      "ChordError",
                      String.valueOf(MemoryResult.cause(failure).getMessage()),
                      null);
                })
            .thenCompose(results -> one.send(callback, List.of(results), one.last()));
    return one.handle(one.bound(callback.task(), last), callback.callbacks());
  }

  private <R> List<TaskCall<R>> items(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, boolean isStar) {
    List<TaskCall<R>> calls = new ArrayList<>();
    items.forEach(
        item ->
            calls.add(
                task.with(
                    isStar && item instanceof List<?> args
                        ? args.toArray()
                        : new @Nullable Object[] {item})));
    return calls;
  }

  private <R> AsyncResult<List<@Nullable R>> map(
      List<TaskCall<R>> calls, int chunkSize, Callbacks<? super List<@Nullable R>> callbacks) {
    if (chunkSize < 1) {
      throw new IllegalArgumentException("chunkSize must be at least 1: " + chunkSize);
    }
    Call one = begin();
    return one.handle(all(calls.stream().map(call -> one.result(seen(call))).toList()), callbacks);
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items) {
    return mapAsync(task, items, 1, Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> mapAsync(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return map(items(task, items, false), chunkSize, callbacks);
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task, Iterable<? extends List<? extends @Nullable Object>> items) {
    return starmapAsync(task, items, 1, Callbacks.none());
  }

  @Override
  public <R> AsyncResult<List<@Nullable R>> starmapAsync(
      TaskRef<R> task,
      Iterable<? extends List<? extends @Nullable Object>> items,
      int chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    return map(items(task, items, true), chunkSize, callbacks);
  }

  @Override
  public <R> ResultStream<R> imap(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    Deque<AsyncResult<R>> handles =
        new ArrayDeque<>(items(task, items, false).stream().map(this::applyAsync).toList());
    return new ResultStream<>() {
      @Override
      public boolean hasNext() {
        return !handles.isEmpty();
      }

      @Override
      public @Nullable R next() {
        return ((MemoryResult<R>) handles.remove()).get();
      }

      @Override
      public @Nullable R next(Duration timeout) throws TimeoutException, InterruptedException {
        return handles.element().await(timeout) ? next() : handles.element().get(timeout);
      }

      @Override
      public void close() {
        handles.forEach(AsyncResult::cancel);
        handles.clear();
      }
    };
  }

  @Override
  public <R> ResultStream<R> imapUnordered(
      TaskRef<R> task, Iterable<? extends @Nullable Object> items, StreamOptions options) {
    return imap(task, items, options);
  }

  @Override
  public void close() {
    life.close();
  }

  @Override
  public void join() throws InterruptedException {
    if (!join(Duration.ZERO)) {
      throw new AssertionError(
          "tasks of the pool on '%s' wait for a later time; advance the probe".formatted(queue));
    }
  }

  @Override
  public boolean join(Duration timeout) throws InterruptedException {
    warren.drainUntil(open::isEmpty);
    return life.awaitEnd(0);
  }

  @Override
  public void terminate() {
    if (life.terminate()) {
      List.copyOf(open).forEach(AsyncResult::cancel);
    }
  }

  @Override
  public PoolScope scope() {
    return new PoolScope(this);
  }

  @Override
  public QueueStatus queue() {
    return new QueueStatus(queue, open.size(), null, 1, 0, 0);
  }

  @Override
  public ExecutorService asExecutorService() {
    return new PoolExecutorService(this, life);
  }
}
