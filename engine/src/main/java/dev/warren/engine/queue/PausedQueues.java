package dev.warren.engine.queue;

import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The paused queues as this producer last read them from the database. Thread-safe; never blocks.
 */
public final class PausedQueues {

  private final Clock clock;
  private volatile Map<String, QueuePause> latest = Map.of();

  /** No queue is paused. */
  public PausedQueues(Clock clock) {
    this.clock = clock;
  }

  /** Replaces all that is known. */
  public void set(Collection<QueuePause> pauses) {
    latest =
        pauses.stream()
            .collect(Collectors.toUnmodifiableMap(QueuePause::queue, Function.identity()));
  }

  /** The pause of a queue; empty if it is not paused. */
  public Optional<QueuePause> find(String queue) {
    return Optional.ofNullable(latest.get(queue)).filter(pause -> pause.pausesAt(clock.instant()));
  }

  /** Returns the version of a queue's latest change; 0 if it has none. */
  public long version(String queue) {
    QueuePause change = latest.get(queue);
    return change == null ? 0 : change.version();
  }

  /** Returns the change that has begun the store's epoch, if it has one. */
  Optional<QueuePause> epoch() {
    return latest.values().stream()
        .filter(change -> change.queue().startsWith(WireFormat.STORE_REPLIES))
        .findAny();
  }

  /** Returns whether the broker lacks a change. */
  boolean hasUnannounced() {
    return !latest.values().stream().allMatch(QueuePause::isAnnounced);
  }

  /** Whether a queue is paused. */
  public boolean isPaused(String queue) {
    return !latest.isEmpty() && find(queue).isPresent();
  }

  /** The names of all paused queues. */
  public Set<String> names() {
    return latest.keySet().stream().filter(this::isPaused).collect(Collectors.toUnmodifiableSet());
  }
}
