package dev.warren.rabbit;

import dev.warren.QueueStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The number of dead letters that each queue had when a scan began. The broker does not count those
 * that a scan holds. Thread-safe.
 */
@NullMarked
public final class HeldLetters {
  private final Map<String, Integer> atBegin = new ConcurrentHashMap<>();

  /** Notes that a scan begins. */
  public void hold(String queue, int letters) {
    atBegin.put(queue, letters);
  }

  /** Notes that the scan has given its messages back. */
  public void release(String queue) {
    atBegin.remove(queue);
  }

  int of(String queue) {
    return atBegin.getOrDefault(queue, 0);
  }

  /** Corrects a status that was read during a scan, which may have ended since {@code before}. */
  QueueStatus includedIn(QueueStatus status, int before) {
    long dead = Math.max(status.dead(), Math.max(before, of(status.name())));
    return new QueueStatus(
        status.name(), status.size(), status.maxLength(), status.consumers(), status.due(), dead);
  }
}
