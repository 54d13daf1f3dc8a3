package dev.warren.engine.flow;

import dev.warren.wire.Turn;
import java.util.List;

/**
 * The ready lanes of one queue that have the same limits. So the lanes behind a closed limit are
 * never read. A mutable copy of its row, for one round of the admission.
 */
public final class LaneSet {

  public final String name;
  public final String queue;
  public final List<String> limits;

  /** The pass of the lane that was served last. */
  public double pass;

  /** Higher for a set that was served later. */
  public long served;

  public LaneSet(String name) {
    Turn parts = Turn.read(name);
    this.name = name;
    this.queue = parts.key();
    this.limits = parts.limits();
  }

  static String name(String queue, List<String> limits) {
    return new Turn(queue, limits).text();
  }

  /** Puts a lane behind those that wait already, by as much as its weight says. */
  public void enqueue(Lane lane) {
    lane.pass = pass + 1.0 / lane.weight;
  }
}
