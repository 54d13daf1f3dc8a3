package dev.warren.worker.consume;

import dev.warren.worker.job.SlotCount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * One consumer per queue and slot. Slots without a channel take no tasks (see {@link
 * ChannelBudget}). This class starts and stops no consumer. Not thread-safe.
 */
final class SlotConsumers {

  private final ChannelBudget channels;
  private final Function<String, SlotConsumer> factory;
  private final Map<String, List<SlotConsumer>> byQueue = new LinkedHashMap<>();
  private int slots;

  /**
   * @param factory creates a consumer of a queue
   */
  SlotConsumers(int slots, ChannelBudget channels, Function<String, SlotConsumer> factory) {
    this.slots = slots;
    this.channels = channels;
    this.factory = factory;
  }

  SlotCount count() {
    return new SlotCount(slots, Math.min(slots, channels.mostSlots(byQueue.size())));
  }

  Set<String> queues() {
    return byQueue.keySet();
  }

  List<SlotConsumer> consumers() {
    return byQueue.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Checks that the channels suffice for one more queue.
   *
   * @throws IllegalArgumentException if they do not
   */
  void requireRoomForAnotherQueue() {
    if (slots > channels.mostSlots(byQueue.size() + 1)) {
      throw new IllegalArgumentException(
          "%d slots cannot take tasks of %d queues".formatted(slots, byQueue.size() + 1));
    }
  }

  /** Adds a queue, whose consumers {@link #createMissing} creates. */
  void add(String queue) {
    byQueue.put(queue, new ArrayList<>());
  }

  /** Removes a queue, and returns its consumers. */
  List<SlotConsumer> remove(String queue) {
    return Objects.requireNonNullElse(byQueue.remove(queue), List.of());
  }

  /** Forgets all consumers. None of them may have started. */
  void discard() {
    byQueue.values().forEach(List::clear);
  }

  /**
   * Adds or removes slots.
   *
   * @return the consumers of the removed slots
   * @throws IllegalArgumentException if no slot would remain, or the channels would not suffice
   */
  List<SlotConsumer> resize(int more) {
    long target = (long) slots + more;
    int most = channels.mostSlots(byQueue.size());
    if (target < 1 || target > most) {
      throw new IllegalArgumentException(
          "this worker can have 1 to %d slots; it has %d".formatted(most, slots));
    }
    slots = (int) target;
    List<SlotConsumer> removed = new ArrayList<>();
    for (List<SlotConsumer> consumers : byQueue.values()) {
      while (consumers.size() > slots) {
        removed.add(consumers.remove(slots));
      }
    }
    return removed;
  }

  /** Creates the missing consumers, and returns them. */
  List<SlotConsumer> createMissing() {
    List<SlotConsumer> fresh = new ArrayList<>();
    byQueue.forEach((queue, consumers) -> {
      while (consumers.size() < slots) {
        SlotConsumer one = factory.apply(queue);
        consumers.add(one);
        fresh.add(one);
      }
    });
    shareChannels();
    return fresh;
  }

  /** Lets as many slots take tasks as there are channels for. */
  void shareChannels() {
    int usable = count().usable();
    for (List<SlotConsumer> consumers : byQueue.values()) {
      for (int i = 0; i < consumers.size(); i++) {
        consumers.get(i).hasChannel(i < usable);
      }
    }
  }
}
