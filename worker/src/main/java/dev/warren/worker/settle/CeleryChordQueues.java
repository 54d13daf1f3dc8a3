package dev.warren.worker.settle;

import dev.warren.collection.BoundedMaps;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Signature;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares the queues for the results of chords that Celery's clients create. Thread-safe; never
 * blocks.
 */
public final class CeleryChordQueues {

  private static final int MOST_REMEMBERED = 1_000;

  private final Broker broker;

  /** Queues that are known to exist. */
  private final Set<String> declared =
      Collections.synchronizedSet(Collections.newSetFromMap(BoundedMaps.fifo(MOST_REMEMBERED)));

  public CeleryChordQueues(Broker broker) {
    this.broker = broker;
  }

  /** The queue of the chord whose header contains a task; null if there is none. */
  static @Nullable String of(TaskMessage task) {
    return of(task.canvas().chord(), task.canvas().group());
  }

  /** As above, by the chord's callback and the id of its group; null if either is missing. */
  static @Nullable String of(@Nullable Signature callback, @Nullable String group) {
    return callback == null || group == null ? null : ChordMessage.queueOf(group);
  }

  /**
   * Declares the queues of all chords among some tasks that are about to be sent.
   *
   * @param from the task queue whose type the queues get
   * @return completes when they exist; exceptionally if the broker refuses one
   */
  CompletableFuture<Void> declareFor(Stream<TaskMessage> tasks, String from) {
    return CompletableFuture.allOf(
        tasks
            .filter(ChordMessage::is)
            .map(task -> declare(Objects.toString(task.kwargs().get("queue")), from))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Declares one queue, as {@link #declareFor}. */
  CompletableFuture<Void> declare(String queue, String from) {
    if (declared.contains(queue)) {
      return CompletableFuture.completedFuture(null);
    }
    BrokerLink.Opener opener =
        connection ->
            ChordReplies.declareForCelery(connection, queue, broker.settings().queue(from).type());
    return broker.consuming().openOnce(opener).thenRun(() -> declared.add(queue));
  }
}
