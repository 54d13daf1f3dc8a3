package dev.warren.engine.flow;

import dev.warren.wire.Turn;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the lanes whose tasks are admitted next. The sets take turns. Within a set, the lanes get
 * turns by their weights (self-clocked fair queuing). A task passes all its gates, or takes nothing
 * from any. For one round; changes only the gates, sets and lanes that it is given.
 */
public final class Choice {

  private final Gates gates;
  private final HeadCosts costs;
  private final BiFunction<LaneSet, Integer, List<Lane>> ready;
  private final ToIntFunction<String> window;
  private final Map<String, Integer> rooms = new HashMap<>();
  private final Map<Lane, Integer> chosen = new LinkedHashMap<>();
  private @Nullable Instant next;
  private boolean hasMore;

  /** The lanes of a set that may still get a turn. */
  private record Line(LaneSet set, Queue<Lane> lanes) {}

  /**
   * Prepares a choice.
   *
   * @param ready reads up to so many lanes of a set, those with the lowest pass
   * @param window how many more tasks a queue takes
   */
  Choice(
      Gates gates,
      HeadCosts costs,
      BiFunction<LaneSet, Integer, List<Lane>> ready,
      ToIntFunction<String> window) {
    this.gates = gates;
    this.costs = costs;
    this.ready = ready;
    this.window = window;
  }

  /** Returns how many tasks each lane gives, up to a total. */
  public Map<Lane, Integer> of(Collection<LaneSet> sets, int most) {
    Deque<Line> lines = new ArrayDeque<>();
    long served = sets.stream().mapToLong(set -> set.served).max().orElse(0);
    for (LaneSet set : sets.stream().sorted(Comparator.comparingLong(one -> one.served)).toList()) {
      int room = Math.min(most, room(set));
      if (room > 0) {
        lines.add(line(set, room));
      }
    }
    int count = 0;
    while (count < most && !lines.isEmpty()) {
      Line line = lines.remove();
      if (room(line.set) > 0 && serve(line)) {
        count++;
        line.set.served = ++served;
        lines.add(line);
      }
    }
    hasMore |= count == most;
    return chosen;
  }

  private int room(LaneSet set) {
    int room = rooms.computeIfAbsent(set.queue, window::applyAsInt);
    if (room <= 0 || gates.pauseKeys(set.limits)) {
      return 0;
    }
    for (Gate gate : gates.of(set.limits, null)) {
      room = Math.min(room, gate.room());
      wakeFor(gate);
    }
    return room;
  }

  private void wakeFor(Gate gate) {
    Instant opensAt = gate.opensAt();
    if (opensAt != null && (next == null || opensAt.isBefore(next))) {
      next = opensAt;
    }
  }

  /** A key that is at its limit stays in its set, with up to two lanes. */
  private Line line(LaneSet set, int room) {
    List<Lane> lanes =
        ready.apply(set, room + (gates.restrictKeys(set.limits) ? 2 * gates.busyKeys() : 0));
    gates.load(lanes.stream().map(lane -> new Turn(lane.key, set.limits)).toList());
    Queue<Lane> byPass = new PriorityQueue<>(Comparator.comparingDouble(lane -> lane.pass));
    byPass.addAll(lanes);
    return new Line(set, byPass);
  }

  private boolean serve(Line line) {
    for (Lane lane = line.lanes.poll(); lane != null; lane = line.lanes.poll()) {
      List<Gate> its = gates.of(line.set.limits, lane.key);
      Gate closed = its.stream().filter(gate -> gate.block() != null).findFirst().orElse(null);
      int cost =
          closed == null && its.stream().anyMatch(Gate::countsCost)
              ? costs.of(lane, chosen.getOrDefault(lane, 0), line.lanes)
              : 1;
      if (cost > 1) {
        closed = lackingTokens(its, cost);
      }
      if (closed == null) {
        its.forEach(gate -> gate.admit(cost));
        rooms.merge(lane.queue, -1, Integer::sum);
        chosen.merge(lane, 1, Integer::sum);
        lane.waiting--;
        line.set.pass = Math.max(line.set.pass, lane.pass);
        line.set.enqueue(lane);
        if (lane.waiting > 0 && !lane.isOrdered) {
          line.lanes.add(lane);
        }
        return true;
      }
      wakeFor(closed);
      if (closed.id().key() == null) {
        return false; // the lane stays the first of its set
      }
      if (closed.restsUntil() != null) {
        lane.notBefore = closed.restsUntil();
        hasMore = true; // other lanes move up
      }
    }
    return false;
  }

  /**
   * Asks the gates of the key first, so that a task which waits for those holds no other key up.
   */
  private static @Nullable Gate lackingTokens(List<Gate> gates, int cost) {
    for (Gate gate :
        gates.stream().sorted(Comparator.comparing(one -> one.id().key() == null)).toList()) {
      if (!gate.reserve(cost)) {
        return gate;
      }
    }
    return null;
  }

  /** When a limit opens that has held tasks back; null if none has. */
  public @Nullable Instant next() {
    return next;
  }

  /** Whether a window is full, or a rate keeps places for tasks that have not started. */
  public boolean awaitsStarts() {
    return rooms.values().stream().anyMatch(room -> room <= 0)
        || gates.all().stream().anyMatch(Gate::awaitsStarts);
  }

  /** Whether another choice may find more tasks at once. */
  public boolean hasMore() {
    return hasMore;
  }
}
