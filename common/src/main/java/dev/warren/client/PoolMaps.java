package dev.warren.client;

import dev.warren.Callbacks;
import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.client.result.MapResult;
import dev.warren.client.submit.ChunkSender;
import dev.warren.client.submit.GroupSender;
import dev.warren.client.submit.InputFeeders.Input;
import dev.warren.client.submit.ItemStream;
import dev.warren.client.submit.PoolContext;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.client.submit.PoolTasks;
import dev.warren.client.submit.Snapshots;
import dev.warren.concurrent.TaskWaits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The maps, groups and result streams of one pool. Thread-safe. */
final class PoolMaps {
  private final PoolContext warren;
  private final PoolTasks tasks;
  private final PoolLifecycle life;

  /** The maps and streams that have not ended, each with the action that aborts it. */
  private final Map<Input, Consumer<WarrenException>> open = new ConcurrentHashMap<>();

  PoolMaps(PoolContext warren, PoolTasks tasks, PoolLifecycle life) {
    this.warren = warren;
    this.tasks = tasks;
    this.life = life;
  }

  /** Returns how many items of maps and streams have not ended. */
  long unfinished() {
    return open.keySet().stream().mapToLong(input -> input.unfinished().getAsLong()).sum();
  }

  /** Fails all streams and maps that have not ended. */
  void giveUp(WarrenException why) {
    open.values().forEach(abort -> abort.accept(why));
  }

  /**
   * A map that has begun.
   *
   * @param detach copies its unread items, for a caller that no longer waits
   */
  record Started<R>(MapResult<R> handle, Runnable detach) {}

  /**
   * Sends a map in the background.
   *
   * @param chunkSize the most items in a chunk; null for no limit
   * @param isAwaited whether the caller waits for it, so that its items need no copy
   */
  <R> Started<R> map(
      TaskRef<R> task,
      boolean star,
      Iterable<? extends @Nullable Object> input,
      @Nullable Integer chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks,
      boolean isAwaited) {
    tasks.admit(Objects.requireNonNull(task, "task"), null);
    Collection<? extends @Nullable Object> items =
        input instanceof Collection<? extends @Nullable Object> all
            ? all
            : listed(task, star, input, isAwaited);
    int size = items.size();

    MapResult<R> map =
        newMap(Set.of(tasks.queueName()), size, task.resultType().getRawClass(), callbacks);
    ChunkSender sender = ChunkSender.ofMap(tasks, task, star, chunkSize, map);
    if (begin(map, sender)) {
      sender.send(items, size, isAwaited);
    }
    return new Started<>(map, sender::copyUnread);
  }

  private List<@Nullable Object> listed(
      TaskRef<?> task,
      boolean star,
      Iterable<? extends @Nullable Object> items,
      boolean isAwaited) {
    Snapshots snapshots = tasks.snapshots();
    List<@Nullable Object> list = new ArrayList<>();
    items.forEach(item -> list.add(isAwaited ? item : snapshots.ofItem(task, star, item)));
    return list;
  }

  /** Sends the calls of a group in the background. */
  <R> MapResult<R> group(List<TaskCall<R>> given) {
    List<TaskCall<R>> calls = given.stream().map(tasks.snapshots()::ofSubmitted).toList();
    Set<String> queues =
        calls.stream().map(call -> tasks.target(call.queue())).collect(Collectors.toSet());
    MapResult<R> map = newMap(queues, calls.size(), Object.class, Callbacks.none());
    GroupSender<R> sender = new GroupSender<>(tasks, map);
    if (begin(map, sender)) {
      warren.feeders().feed(() -> sender.send(calls), map::fail);
    }
    return map;
  }

  private <R> MapResult<R> newMap(
      Set<String> queues, int size, Class<?> type, Callbacks<? super List<@Nullable R>> callbacks) {
    return new MapResult<>(
        queues,
        size,
        type,
        size == 0 ? Callbacks.none() : callbacks, // as in Python
        warren.callbacks());
  }

  /** Returns whether the map has items to send. */
  private <R> boolean begin(MapResult<R> map, MapResult.Sender sender) {
    map.isSentBy(sender);
    track(
        new Input(map::isSending, map::unfinished, () -> {}, map::fail), map::abort, map.future());
    TaskWaits.made(map.future(), tasks::queueName);
    tasks.submitsUntil(map.future());
    if (map.unfinished() == 0) {
      map.succeed(List.of());
    }
    return !map.hasEnded();
  }

  /** Starts a stream, whose input is read and sent in the background. */
  <R> ResultStream<R> stream(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      StreamOptions options,
      boolean ordered) {
    tasks.admit(task, null);
    // Any other input may be endless, so each of its items is copied when it is read.
    Iterable<? extends @Nullable Object> own =
        items instanceof Collection<?> ? listed(task, false, items, false) : items;
    ItemStream<R> stream = new ItemStream<>(tasks, task, own, options, ordered);
    Input input =
        new Input(stream::isSending, stream::unfinished, stream::poolClosed, stream::abort);
    track(input, stream::abort, stream.done());
    if (!life.isRunning()) {
      stream.poolClosed(); // close() may not have seen the stream
    }
    warren.feeders().feed(stream::feed, stream::abort);
    return stream;
  }

  /** Notifies all streams that the pool is closed. */
  void poolClosed() {
    open.keySet().forEach(input -> input.finish().run());
  }

  /**
   * Counts a map or stream as a call of the pool, and tracks it here and in the client, until it
   * ends.
   */
  private void track(Input input, Consumer<WarrenException> abort, CompletableFuture<?> end) {
    tasks.begin();
    open.put(input, abort);
    var unused =
        end.whenComplete((value, failure) -> {
          open.remove(input);
          tasks.end();
        });
    warren.feeders().track(input, end);
  }
}
