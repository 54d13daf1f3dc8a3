package dev.warren.wire.step;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The slots of a worker, as the engine in its JVM sees them. Thread-safe; never blocks. */
public interface Claimer {

  /**
   * What a worker takes now.
   *
   * @param queues the weight of each queue
   * @param names the tasks that it has
   * @param plain those without steps that would begin as soon as they are claimed
   * @param durable the same for tasks with steps
   * @param plainCode null if the worker has no durable task, as is the next
   */
  record Offer(
      String worker,
      Map<String, Integer> queues,
      Set<String> names,
      Set<String> plain,
      Set<String> durable,
      @Nullable CodeVersion plainCode,
      @Nullable CodeVersion durableCode) {}

  /**
   * Places that are reserved for claims.
   *
   * @param beginsAtOnce false if the tasks will wait for a slot, and so must not count as started
   */
  record Room(int tasks, boolean beginsAtOnce) {
    public static final Room NONE = new Room(0, false);
  }

  Offer offer();

  /** Reserves all free places. Call {@link #run} next. */
  Room reserve();

  /** Reserves places for tasks that begin at once, or returns {@link Room#NONE}. */
  Room reserve(int tasks);

  /** Ends a reservation, and runs the tasks that were claimed for it. */
  void run(Room room, List<? extends ClaimedTask> tasks);
}
