package dev.warren.engine.submit;

import dev.warren.engine.db.Database;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.task.WaitingRows;
import dev.warren.time.Deadline;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Keeps the {@code max-length} of queues whose tasks pass no broker. It counts a queue's due rows,
 * and hands out the room that is left. Tasks that arrive at the same moment, here or at another
 * instance, may exceed the bound. Thread-safe.
 */
public final class QueueBounds {
  private static final Duration WITH_ROOM = Duration.ofSeconds(1);
  private static final Duration WHILE_FULL = Duration.ofMillis(100);

  private record Room(long tasks, Deadline valid) {}

  private final ToIntFunction<String> bounds;
  private final Database database;
  private final PausedQueues paused;
  private final Clock clock;
  private final Map<String, Room> rooms = new HashMap<>(); // by queue; guarded by this

  /**
   * @param bounds gives the bound of a queue, or 0 if this class keeps none for it
   */
  public QueueBounds(
      ToIntFunction<String> bounds, Database database, PausedQueues paused, Clock clock) {
    this.bounds = bounds;
    this.database = database;
    this.paused = paused;
    this.clock = clock;
  }

  /** Returns whether a new task of this queue needs {@link #takeRoom}. Never blocks. */
  boolean applyTo(String queue) {
    return bounds.applyAsInt(queue) > 0 && !paused.isPaused(queue);
  }

  /** Returns false if the queue is full. May block for the database. */
  synchronized boolean takeRoom(String queue) {
    Room room = rooms.get(queue);
    if (room == null || room.valid.hasPassed()) {
      room = count(queue);
    }
    long left = room.tasks - 1;
    // Tasks may have begun meanwhile, so only a new count says that the queue is full.
    rooms.put(queue, new Room(left, left == 0 ? Deadline.in(Duration.ZERO) : room.valid));
    return left >= 0;
  }

  private Room count(String queue) {
    int bound = bounds.applyAsInt(queue);
    Instant now = clock.instant();
    long due = new WaitingRows(database).count(queue, _ -> now, bound);
    return new Room(bound - due, Deadline.in(due < bound ? WITH_ROOM : WHILE_FULL));
  }
}
