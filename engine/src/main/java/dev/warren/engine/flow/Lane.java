package dev.warren.engine.flow;

import dev.warren.engine.task.Flow;
import dev.warren.schedule.Hash;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The waiting tasks of one key and queue that are ordered, or have the same limits. A mutable copy
 * of its row, for one round of the admission.
 */
public final class Lane {

  private static final UUID LANES = UUID.fromString("5b0c7e1a-93d4-4f27-8a61-c2e8f04d7b39");

  public final UUID id;
  public final String queue;
  public final String key;
  public final boolean isOrdered;

  /** Of an ordered lane, those of its first task. */
  public List<String> limits = List.of();

  public int weight = 1;
  public long waiting;

  /** The task that an ordered lane waits for. */
  public @Nullable UUID holder;

  /** Until when a gate of its key is closed. */
  public @Nullable Instant notBefore;

  /** The lane with the lowest pass of its set is next. */
  public double pass;

  public Lane(UUID id, String queue, String key, boolean isOrdered) {
    this.id = id;
    this.queue = queue;
    this.key = key;
    this.isOrdered = isOrdered;
  }

  /** The id of a task's lane. */
  public static UUID id(String queue, Flow flow) {
    String kind = flow.order() == Flow.Order.NONE ? String.join(",", flow.limits()) : "*";
    return Hash.uuid(LANES, kind + "\n" + flow.key() + "\n" + queue);
  }

  /** The name of its {@link LaneSet}; null while it has no task to offer. */
  public @Nullable String readyIn() {
    return waiting > 0 && holder == null && notBefore == null ? LaneSet.name(queue, limits) : null;
  }

  /** Whether it needs no row. */
  public boolean isIdle() {
    return waiting <= 0 && holder == null;
  }
}
