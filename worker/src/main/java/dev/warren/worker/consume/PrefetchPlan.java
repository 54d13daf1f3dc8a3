package dev.warren.worker.consume;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which queue of a large worker gets more prefetch, and which gives some up. A pure
 * function of one moment.
 *
 * <ul>
 *   <li>P1: Idle slots go to the queues that have used up their prefetch. Prefetch that a queue
 *       does not use keeps no slot from another.
 *   <li>P2: Queues with a backlog share the slots by their weights.
 *   <li>P3: The worker holds few tasks beyond its slots.
 * </ul>
 *
 * @param idle the slots that could begin a task at once
 * @param waiting the tasks that wait for a slot
 * @param step the smallest change that is worth a channel
 * @param fillsUp whether fewer idle slots than that get one, too
 */
record PrefetchPlan(
    List<Use> sources, int slots, int idle, int waiting, int step, boolean fillsUp) {

  /** The part of the slots that may wait, or be on its way back to the broker. */
  private static final int SLACK = 32;

  /** Deliveries are on their way all the time, so a busy queue never uses all of its prefetch. */
  private static final int IN_FLIGHT = 16;

  /**
   * What a worker has of a task queue, or of its {@code .due}.
   *
   * @param fixed the prefetch of the consumers that it always has
   * @param shared the prefetch of the consumers that come and go
   * @param room how much of both is unused
   * @param held its unsettled deliveries, also those of consumers that have gone
   */
  record Use(String source, long weight, int fixed, int shared, int room, int held) {

    boolean mayHaveBacklog() {
      int prefetch = fixed + shared;
      return prefetch > 0 && room <= Math.min(prefetch / 4, Math.max(IN_FLIGHT, prefetch / SLACK));
    }

    private int used() {
      return fixed + shared - room;
    }
  }

  sealed interface Change {}

  record Grow(String source, int prefetch) implements Change {}

  /** The source gives up one of its shared consumers. */
  record Shrink(String source) implements Change {}

  /** Returns the next change; null if none is needed. */
  @Nullable Change next() {
    int max = slots + slots / SLACK;
    int fixed = sources.stream().mapToInt(Use::fixed).sum();
    if (sources.stream().mapToInt(Use::used).sum() > max + fixed + step) { // P3
      return sources.stream()
          .filter(use -> use.shared > 0)
          .max(Comparator.comparingDouble(use -> (double) use.used() / use.weight))
          .map(use -> new Shrink(use.source))
          .orElse(null);
    }
    List<Use> hungry = sources.stream().filter(Use::mayHaveBacklog).toList();
    if (hungry.isEmpty()) {
      return null;
    }
    Use poorest =
        hungry.stream()
            .min(Comparator.comparingDouble(use -> (double) use.held / use.weight))
            .orElseThrow();
    long share = slots * poorest.weight / hungry.stream().mapToLong(Use::weight).sum();
    int lacking = (int) share - poorest.held - poorest.room;
    int held = sources.stream().mapToInt(Use::held).sum();
    int free = Math.min(idle, max - held) - poorest.room;
    if (free >= (fillsUp ? 1 : step)) { // P1
      return new Grow(poorest.source, Math.min(Math.max(lacking, step), free));
    }
    boolean takesTurn = hungry.size() > 1 && lacking > step && waiting <= fixed + step; // P2
    return takesTurn
        ? new Grow(poorest.source, Math.min(lacking, Math.max(step, slots / SLACK)))
        : null;
  }
}
