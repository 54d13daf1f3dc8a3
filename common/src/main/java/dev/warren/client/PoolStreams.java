package dev.warren.client;

import dev.warren.ResultStream;
import dev.warren.StreamOptions;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.client.submit.ChunkSender;
import dev.warren.client.submit.ClientContext;
import dev.warren.client.submit.PoolLifecycle;
import dev.warren.client.submit.PoolTasks;
import dev.warren.client.submit.RabbitResultStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The result streams of one pool. Thread-safe. */
final class PoolStreams {

  private final ClientContext warren;
  private final PoolTasks tasks;
  private final PoolLifecycle life;

  /** The streams that have not ended. */
  private final Set<RabbitResultStream<?>> streams = ConcurrentHashMap.newKeySet();

  PoolStreams(ClientContext warren, PoolTasks tasks, PoolLifecycle life) {
    this.warren = warren;
    this.tasks = tasks;
    this.life = life;
  }

  /** Starts a stream, whose input is read and sent in the background. */
  <R> ResultStream<R> start(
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
    tasks.begin();
    streams.add(stream);
    stream
        .done()
        .whenComplete(
            (done, failure) -> {
              streams.remove(stream);
              tasks.end();
            });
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

  /** Aborts all streams that have not ended. */
  void giveUp(WarrenException why) {
    streams.forEach(stream -> stream.abort(why));
  }
}
