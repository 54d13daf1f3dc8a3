package dev.warren.worker.consume;

import dev.warren.rabbit.connection.Topology;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The consumers that prefetch tasks for all slots while tasks are short: one per queue. {@link
 * AdaptivePrefetch} decides how many tasks. To prefetch more or fewer, a new consumer replaces the
 * old one, because the prefetch of a consumer never changes (Q1). Not thread-safe.
 */
final class PrefetchConsumers {

  private final RetiringConsumers retiring;
  private final BiFunction<String, Map<String, Integer>, ConsumerGroup> factory;
  private final Map<String, ConsumerGroup> byQueue = new LinkedHashMap<>();
  private int prefetch;
  private Set<String> alsoDue = Set.of();

  /**
   * @param factory creates a consumer from its queue and the prefetch of each queue that it
   *     consumes
   */
  PrefetchConsumers(
      RetiringConsumers retiring, BiFunction<String, Map<String, Integer>, ConsumerGroup> factory) {
    this.retiring = retiring;
    this.factory = factory;
  }

  /** The number of tasks per queue that are prefetched for all slots. */
  int prefetch() {
    return prefetch;
  }

  Collection<ConsumerGroup> consumers() {
    return byQueue.values();
  }

  /**
   * Retires the consumers if the prefetch changes. {@link #startMissing} replaces them.
   *
   * @param due the queues whose deferred tasks are prefetched, too
   * @return whether the prefetch has changed
   */
  boolean resize(int wanted, Set<String> due) {
    if (wanted == prefetch && due.equals(alsoDue)) {
      return false;
    }
    prefetch = wanted;
    alsoDue = due;
    byQueue.values().forEach(retiring::add);
    byQueue.clear();
    return true;
  }

  /** Removes the consumer of a queue. The caller retires it. */
  Optional<ConsumerGroup> remove(String queue) {
    return Optional.ofNullable(byQueue.remove(queue));
  }

  /**
   * Starts a consumer for each of these queues that has none, as soon as there is a channel.
   *
   * @return whether a consumer was missing
   */
  boolean startMissing(Set<String> queues) {
    if (prefetch == 0 || byQueue.size() == queues.size()) {
      return false;
    }
    queues.forEach(queue -> byQueue.computeIfAbsent(queue, this::start));
    return true;
  }

  /**
   * Starts a consumer, if possible on the channel of an ended one; null while two are still ending.
   */
  private @Nullable ConsumerGroup start(String queue) {
    Map<String, Integer> prefetches =
        alsoDue.contains(queue)
            ? Map.of(Topology.due(queue), prefetch, queue, prefetch)
            : Map.of(queue, prefetch);
    List<ConsumerGroup> before =
        retiring.consumers().stream()
            .filter(one -> one.isAhead() && one.queue().equals(queue))
            .toList();
    for (ConsumerGroup one : before) {
      if (one.restart(prefetches)) {
        retiring.remove(one);
        return one;
      }
    }
    if (before.size() > 1) {
      return null;
    }
    ConsumerGroup one = factory.apply(queue, prefetches);
    one.start();
    return one;
  }
}
