package dev.warren.rabbit.publish;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Bounds the messages to each queue that have no answer yet; the others wait in line, in order. So
 * a burst waits here, where no time-out counts, and not in the broker. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>W1: Each queue has its own window, so a queue that does not answer holds up no other.
 *   <li>W2: A line waits only while the broker answers. When a message ends without an answer, all
 *       that wait behind it are refused.
 *   <li>W3: A message in the window does not time out while the broker answers those before it. A
 *       retry would put it into a slow queue twice.
 * </ul>
 */
final class PublishWindow {

  static final int MOST_MESSAGES = 1_000;
  private static final long MOST_BYTES = 16L * 1024 * 1024;

  private final Consumer<Outgoing> admit;
  private final Map<String, Lane> lanes = new HashMap<>(); // by routing key; guarded by this

  private static final class Lane {
    final Deque<Outgoing> waiting = new ArrayDeque<>(1);
    int messages;
    long bytes;
    long lastPosition;
    long maxAnsweredPosition;
    long lastAnswer = System.nanoTime();

    boolean hasRoom() {
      return messages < MOST_MESSAGES && bytes < MOST_BYTES;
    }
  }

  /**
   * @param admit receives each message that enters its window, under a lock; must not complete it
   */
  PublishWindow(Consumer<Outgoing> admit) {
    this.admit = admit;
  }

  /** Lets a message enter its window, now or when it is its turn. */
  synchronized void add(Outgoing message) {
    Lane lane = lanes.computeIfAbsent(message.routingKey(), queue -> new Lane());
    if (lane.hasRoom()) {
      enter(lane, message);
    } else {
      lane.waiting.add(message);
    }
  }

  private void enter(Lane lane, Outgoing message) {
    lane.messages++;
    lane.bytes += message.body().length;
    message.entersWindow(++lane.lastPosition);
    admit.accept(message);
  }

  /** Restarts the timeout of a late message at the last answer, unless an answer has passed it. */
  synchronized void extendTimeout(Outgoing message) {
    Lane lane = lanes.get(message.routingKey());
    if (lane != null
        && lane.maxAnsweredPosition < message.position()
        && !message.startedAfter(lane.lastAnswer)) {
      message.startTimeout(lane.lastAnswer);
    }
  }

  /** Makes room after a message that had entered its window has ended. */
  void ended(Outgoing message, boolean isAnswered) {
    List<Outgoing> refused = List.of();
    long lastAnswer;
    synchronized (this) {
      Lane lane = lanes.get(message.routingKey());
      if (lane == null) {
        return;
      }
      lane.messages--;
      lane.bytes -= message.body().length;
      if (isAnswered) {
        lane.lastAnswer = System.nanoTime();
        lane.maxAnsweredPosition = Math.max(lane.maxAnsweredPosition, message.position());
      } else if (!lane.waiting.isEmpty()) {
        refused = new ArrayList<>(lane.waiting);
        lane.waiting.clear();
      }
      while (lane.hasRoom() && !lane.waiting.isEmpty()) {
        enter(lane, lane.waiting.remove());
      }
      if (lane.messages == 0) {
        lanes.remove(message.routingKey());
      }
      lastAnswer = lane.lastAnswer;
    }
    for (Outgoing one : refused) {
      one.outcome().waitedUntil(lastAnswer);
      one.refuse("the broker has not confirmed the messages before this one", false);
    }
  }
}
