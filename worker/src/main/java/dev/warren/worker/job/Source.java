package dev.warren.worker.job;

import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.ConsumedQueue;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where a worker's jobs come from. A source gives them to the {@link JobLifecycle} in free slots.
 * Thread-safe; a change may block for calls to a broker.
 */
public interface Source {

  /** A task that this worker holds until its time. */
  record Delayed(WireMessage message, @Nullable String queue) {}

  /** Declares the worker's queues. Commands are obeyed after this, and before {@link #start}. */
  void declare();

  void start();

  /** Takes no more jobs. */
  void stop();

  /** Gives back the jobs that no slot has begun, and returns their number. Call it after a stop. */
  int giveBackWaiting();

  /** Sends what is left, once all jobs are settled or given up. */
  void close();

  /** Also takes the jobs of a queue. Returns false if it does already. */
  boolean add(ConsumedQueue queue);

  /** Leaves a queue. Returns false if it did not take its jobs. */
  boolean cancel(String queue);

  /** Begins no more jobs of a queue until {@link #resume}, whether or not it takes them now. */
  void pause(String queue);

  void resume(String queue);

  /**
   * Adds or removes slots, and returns their new number.
   *
   * @throws IllegalArgumentException if it cannot have that number
   */
  int resize(int more);

  /** Returns how many consumers it has on each queue. */
  Map<String, Integer> consuming();

  /** Returns why jobs do not reach every slot; null if they do. Never blocks. */
  default @Nullable String reasonNotReady() {
    return null;
  }

  /** Takes the version of an operator's change of a queue. */
  default void noteVersion(String queue, long version) {}

  /** Returns whether answers may go to a queue. */
  default boolean mayReplyTo(String queue) {
    return true;
  }

  /** Returns the ids among these of the tasks that this worker holds. */
  Set<String> heldOf(Set<String> ids);

  default List<Delayed> delayed(int max) {
    return List.of();
  }

  /** Returns whether it moves the delayed tasks of a broker. */
  default boolean movesDelays() {
    return false;
  }

  /** Returns after which time a policy of the broker drops delayed tasks; null if none does. */
  default @Nullable Duration delaysExpireAfter() {
    return null;
  }

  /** Returns the jobs that it has renewed, because they run for long. */
  default Collection<? extends HeldTask> renewed() {
    return List.of();
  }

  /** Returns its connection as Spring's properties. */
  default Map<String, String> connection() {
    return Map.of();
  }
}
