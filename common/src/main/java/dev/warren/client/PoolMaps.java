package dev.warren.client;

import dev.warren.Callbacks;
import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.client.result.ChunkSize;
import dev.warren.client.result.ItemSender;
import dev.warren.client.result.MapResult;
import dev.warren.client.submit.ChunkSender;
import dev.warren.client.submit.ClientContext;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.client.submit.PoolTasks;
import dev.warren.client.submit.RabbitResultStream;
import dev.warren.process.OwnProcesses;
import dev.warren.rabbit.connection.Deadline;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The maps, groups and result streams of one pool, and the default chunk size. Thread-safe. */
final class PoolMaps {

  private static final long PAUSE_MILLIS = 100;

  private final ClientContext warren;
  private final PoolTasks tasks;
  private final PoolLifecycle life;

  /** The maps that have not ended. */
  private final Set<MapResult<?>> maps = ConcurrentHashMap.newKeySet();

  /** The streams that have not ended. */
  private final Set<RabbitResultStream<?>> streams = ConcurrentHashMap.newKeySet();

  PoolMaps(ClientContext warren, PoolTasks tasks, PoolLifecycle life) {
    this.warren = warren;
    this.tasks = tasks;
    this.life = life;
  }

  /** Fails all streams and maps that have not ended. */
  void giveUp(WarrenException why) {
    streams.forEach(stream -> stream.abort(why));
    maps.forEach(map -> map.fail(why));
  }

  /** Sends a map or group in the background. */
  <R> MapResult<R> start(
      ItemSender<R> sending,
      Collection<? extends @Nullable Object> items,
      ChunkSize chunkSize,
      Callbacks<? super List<@Nullable R>> callbacks) {
    int size = items.size();
    MapResult<R> map =
        new MapResult<>(
            sending,
            size,
            size == 0 ? Callbacks.none() : callbacks, // as in Python
            warren.callbacks(),
            warren.revoker());
    track(maps, map, map.future());
    if (size == 0) {
      map.succeed(List.of());
    } else {
      warren.feeders().feed(() -> map.feed(items, chunkSize), map.future(), map::fail);
    }
    return map;
  }

  /** Starts a stream, whose input is read and sent in the background. */
  <R> ResultStream<R> stream(
      TaskRef<R> task,
      Iterable<? extends @Nullable Object> items,
      StreamOptions options,
      boolean ordered) {
    RabbitResultStream<R> stream =
        new RabbitResultStream<>(
            new ChunkSender<>(tasks, task, false, true),
            items,
            options,
            ordered,
            warren.feeders(),
            warren.revoker());
    track(streams, stream, stream.done());
    if (!life.isRunning()) {
      stream.poolClosed(); // close() may not have seen the stream
    }
    warren.feeders().feed(stream::feed, stream.done(), stream::abort);
    return stream;
  }

  /** Notifies all streams that the pool is closed. */
  void poolClosed() {
    streams.forEach(RabbitResultStream::poolClosed);
  }

  /** Counts a map or stream as a call of the pool, and keeps it in a set, until it ends. */
  private <T> void track(Set<T> open, T call, CompletableFuture<?> end) {
    tasks.begin();
    open.add(call);
    var unused =
        end.whenComplete(
            (value, failure) -> {
              open.remove(call);
              tasks.end();
            });
  }

  /** The chunk size of Python's {@code Pool.map}: four chunks for each slot. */
  ChunkSize defaultChunkSize(int items) {
    return () -> {
      OwnProcesses owned = tasks.processes();
      int slots = owned == null ? listeningSlots() : owned.maximum();
      long chunks = 4L * Math.max(1, slots);
      return (int) Math.max(1, (items + chunks - 1) / chunks);
    };
  }

  /**
   * Returns how many slots consume from the queue. While the broker is unavailable, asks again
   * until the publish timeout.
   */
  private int listeningSlots() throws InterruptedException {
    Deadline deadline =
        Deadline.in(warren.broker().patience(warren.broker().settings().publishTimeout()));
    while (true) {
      try {
        warren.requireOpen();
        return warren.broker().queueStatus(tasks.queueName()).consumers();
      } catch (NoSuchQueueException e) {
        return 0; // publishing declares it again
      } catch (BrokerUnavailableException e) {
        if (deadline.hasPassed()) {
          throw e;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
