package dev.warren.test.rig;

import dev.warren.AsyncResult;
import dev.warren.client.EmbeddedWarren;
import dev.warren.client.result.MapResult;
import dev.warren.client.submit.ItemStream;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskError;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** What the application's client has begun in the background. Thread-safe. */
final class UnderWay {
  /**
   * @param stop ends it
   */
  private record Feed(
      String queue, BooleanSupplier isFeeding, BooleanSupplier isOver, Runnable stop) {}

  private final Site site;
  private final EmbeddedWarren client;
  private final Queue<Feed> feeds = new ConcurrentLinkedQueue<>();
  final OutboxGuard outboxes = new OutboxGuard();
  private final Queue<UUID> unanswered = new ConcurrentLinkedQueue<>();

  UnderWay(Site site, EmbeddedWarren client) {
    this.site = site;
    this.client = client;
  }

  boolean isInCallback() {
    return client.callbacks().isInCallback();
  }

  /** Whether it decodes a result, or runs a callback. */
  boolean isBusy(boolean withCallbacks) {
    return client.results().isBusy() || (withCallbacks && client.callbacks().isBusy());
  }

  /** Notes a map, a group or a chord, which is sent in the background. */
  void feeds(String queue, AsyncResult<?> handle) {
    CompletableFuture<Void> accepted = handle.acceptance();
    BooleanSupplier isSending =
        handle instanceof MapResult<?> map ? map::isSending : () -> !accepted.isDone();
    feeds.add(new Feed(queue, isSending, accepted::isDone, handle::cancel));
  }

  void feeds(String queue, ItemStream<?> stream) {
    feeds.add(new Feed(queue, stream::isSending, stream.done()::isDone, stream::close));
  }

  /**
   * Whether more tasks will reach their queue by themselves, or as soon as others have left their
   * queue.
   */
  boolean isFeeding() {
    feeds.removeIf(feed -> feed.isOver.getAsBoolean());
    return !site.transport.isStopped
        && feeds.stream()
            .anyMatch(feed ->
                feed.isFeeding.getAsBoolean() && !site.transport.filled.contains(feed.queue));
  }

  /** Notes a stored task whose caller does not learn of a refusal. */
  void storedUnseen(UUID id) {
    unanswered.add(id);
  }

  /**
   * @throws AssertionError if the engine has refused such a task
   */
  void requireNoRefusal() {
    for (UUID id = unanswered.poll(); id != null; id = unanswered.poll()) {
      StoredTask task = site.engine.bean(QueriesApi.class).find(id).orElse(null);
      TaskError error = task == null ? null : task.error();
      if (task != null
          && error != null
          && task.attempts() == 0
          && error.type().equals(IntakeFormat.REFUSED)) {
        throw new AssertionError(
            "the engine has refused task %s: %s".formatted(task.task(), error.message()));
      }
    }
  }

  /** Ends the maps and streams that are still sent. */
  void stopFeeds() {
    for (Feed feed = feeds.poll(); feed != null; feed = feeds.poll()) {
      if (!feed.isOver.getAsBoolean()) {
        feed.stop.run();
      }
    }
  }

  void forgetRefusals() {
    unanswered.clear();
  }
}
