package dev.warren.worker.consume;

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
  private final BiFunction<String, Integer, SlotConsumer> factory;
  private final Map<String, SlotConsumer> byQueue = new LinkedHashMap<>();
  private int prefetch;

  /**
   * @param factory creates a consumer from its queue and its prefetch
   */
  PrefetchConsumers(RetiringConsumers retiring, BiFunction<String, Integer, SlotConsumer> factory) {
    this.retiring = retiring;
    this.factory = factory;
  }

  /** The number of tasks per queue that are prefetched for all slots. */
  int prefetch() {
    return prefetch;
  }

  Collection<SlotConsumer> consumers() {
    return byQueue.values();
  }

  /**
   * Retires the consumers if the prefetch changes. {@link #startMissing} replaces them.
   *
   * @return whether the prefetch has changed
   */
  boolean resize(int wanted) {
    if (wanted == prefetch) {
      return false;
    }
    prefetch = wanted;
    byQueue.values().forEach(retiring::add);
    byQueue.clear();
    return true;
  }

  /** Removes the consumer of a queue. The caller retires it. */
  Optional<SlotConsumer> remove(String queue) {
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
  private @Nullable SlotConsumer start(String queue) {
    List<SlotConsumer> before =
        retiring.consumers().stream()
            .filter(one -> one.isAhead() && one.queue().equals(queue))
            .toList();
    for (SlotConsumer one : before) {
      if (one.restart(prefetch)) {
        retiring.remove(one);
        return one;
      }
    }
    if (before.size() > 1) {
      return null;
    }
    SlotConsumer one = factory.apply(queue, prefetch);
    one.start();
    return one;
  }
}
