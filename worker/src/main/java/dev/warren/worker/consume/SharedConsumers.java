package dev.warren.worker.consume;

import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Deadline;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.consume.ConsumerChannel.QueueConsumer;
import dev.warren.worker.settle.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The consumers of a large worker that hundreds of slots share, each on its own channel. They come
 * and go as {@link PrefetchPlan} says. Not thread-safe, but for {@link #received}.
 */
final class SharedConsumers {

  /** A broker finds each acknowledgement by a search of what its channel holds. */
  private static final int SLOTS_PER_CHANNEL = 500;

  /** The smallest consumer has this part of the slots. */
  private static final int STEPS = 64;

  /** The highest prefetch of AMQP. */
  private static final int MAX_PREFETCH = 65_535;

  /** Deferred tasks go first. */
  private static final int WEIGHT_OF_DUE = 1_000;

  /** So long after the last change, even a few idle slots get a consumer. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  private static final Duration MAX_UNUSED = Duration.ofSeconds(30);

  private static final class Shared {
    final ConsumerGroup group;
    final String source;
    final int prefetch;
    Deadline unused = Deadline.in(MAX_UNUSED);

    Shared(ConsumerGroup group, String source, int prefetch) {
      this.group = group;
      this.source = source;
      this.prefetch = prefetch;
    }

    /** All of the prefetch is unused until the channel is open. */
    int room() {
      return group.consumer(source).map(QueueConsumer::room).orElse(prefetch);
    }
  }

  private final ConsumerGroup.Parts parts;
  private final RetiringConsumers retiring;
  private final List<Shared> all = new ArrayList<>();
  private final Map<String, AtomicInteger> held = new ConcurrentHashMap<>(); // by source
  private Deadline settled = Deadline.in(Duration.ZERO);
  private volatile int maxChannels = Integer.MAX_VALUE; // written by the link's thread

  SharedConsumers(ConsumerGroup.Parts parts, RetiringConsumers retiring) {
    this.parts = parts;
    this.retiring = retiring;
  }

  /** Takes a quarter of the channels that the broker allows, which has no limit at 0. */
  void limitChannels(int channelMax) {
    maxChannels = channelMax <= 0 ? Integer.MAX_VALUE : Math.max(1, channelMax / 4);
  }

  /** Counts a delivery of any consumer until it is settled. */
  void received(Delivery delivery) {
    AtomicInteger count = held(delivery.source());
    count.incrementAndGet();
    var _ = delivery.done().thenRun(count::decrementAndGet);
  }

  private AtomicInteger held(String source) {
    return held.computeIfAbsent(source, _ -> new AtomicInteger());
  }

  List<ConsumerGroup> consumers() {
    return all.stream().map(one -> one.group).toList();
  }

  /** Retires the consumers of a queue, and returns them. */
  List<ConsumerGroup> retire(String queue) {
    return retireIf(one -> one.group.queue().equals(queue));
  }

  private List<ConsumerGroup> retireIf(Predicate<Shared> isUnwanted) {
    List<Shared> unwanted = all.stream().filter(isUnwanted).toList();
    all.removeAll(unwanted);
    unwanted.forEach(one -> retiring.add(one.group));
    return unwanted.stream().map(one -> one.group).toList();
  }

  /**
   * Makes the next change, and returns whether there was one. Never blocks.
   *
   * @param fixed the consumers that each queue always has
   * @param slots all slots; 0 if the fixed consumers serve them
   */
  boolean adapt(Map<ConsumedQueue, ConsumerGroup> fixed, int slots, int idle, int waiting) {
    all.stream()
        .filter(one -> one.room() < one.prefetch)
        .forEach(one -> one.unused = Deadline.in(MAX_UNUSED));
    boolean hasChanged =
        !retireIf(one -> slots == 0 || one.group.isSuspended() || one.unused.hasPassed()).isEmpty();
    if (slots == 0) {
      return hasChanged;
    }
    List<PrefetchPlan.Use> uses = new ArrayList<>();
    fixed.forEach((queue, group) -> {
      uses.add(use(queue.name(), queue.weight(), group));
      uses.add(use(Topology.due(queue.name()), (long) queue.weight() * WEIGHT_OF_DUE, group));
    });
    int perChannel =
        Math.clamp(Math.ceilDiv(2 * slots, maxChannels), SLOTS_PER_CHANNEL, MAX_PREFETCH);
    int step = Math.clamp(slots / STEPS, 1, perChannel);
    boolean fillsUp = settled.hasPassed() && all.size() < slots / perChannel + STEPS;
    switch (new PrefetchPlan(uses, slots, idle, waiting, step, fillsUp).next()) {
      case PrefetchPlan.Grow(String source, int prefetch) -> {
        String queue =
            fixed.keySet().stream()
                .map(ConsumedQueue::name)
                .filter(name -> name.equals(source) || Topology.due(name).equals(source))
                .findFirst()
                .orElseThrow();
        for (int left = prefetch; left > 0 && all.size() < maxChannels; left -= perChannel) {
          start(queue, source, Math.min(left, perChannel));
        }
      }
      case PrefetchPlan.Shrink(String source) -> {
        Shared smallest =
            of(source).min(Comparator.comparingInt(one -> one.prefetch)).orElseThrow();
        retireIf(smallest::equals);
      }
      case null -> {
        return hasChanged;
      }
    }
    settled = Deadline.in(SETTLING);
    return true;
  }

  private PrefetchPlan.Use use(String source, long weight, ConsumerGroup group) {
    Optional<QueueConsumer> fixed = group.consumer(source);
    return new PrefetchPlan.Use(
        source,
        weight,
        fixed.map(QueueConsumer::prefetch).orElse(0),
        of(source).mapToInt(one -> one.prefetch).sum(),
        fixed.map(QueueConsumer::room).orElse(0) + of(source).mapToInt(Shared::room).sum(),
        held(source).get());
  }

  private Stream<Shared> of(String source) {
    return all.stream().filter(one -> one.source.equals(source));
  }

  private void start(String queue, String source, int prefetch) {
    ConsumerGroup group = ConsumerGroup.shared(parts, queue, source, prefetch);
    all.add(new Shared(group, source, prefetch));
    group.start();
  }
}
