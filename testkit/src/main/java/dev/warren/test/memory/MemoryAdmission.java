package dev.warren.test.memory;

import dev.warren.engine.flow.Choice;
import dev.warren.engine.flow.Gate;
import dev.warren.engine.flow.Gates;
import dev.warren.engine.flow.Lane;
import dev.warren.engine.flow.LaneSet;
import dev.warren.engine.flow.Limit;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Limits, fairness and order in memory, by the engine's own {@link Choice} and {@link Gates}.
 *
 * <ol>
 *   <li><b>I1</b> A round is a job of the broker, and admits one task. That task runs before the
 *       next round, so it counts as started.
 *   <li><b>I2</b> All fields are guarded by this. A task is published outside of that lock.
 * </ol>
 */
final class MemoryAdmission {

  private static final int RETURNING = Integer.MIN_VALUE;

  private record Waiting(UUID task, Turn turn, int rank, long number, Runnable publish) {}

  /** A lane with its tasks. */
  private static final class Line {
    private final Lane lane;
    private final Queue<Waiting> tasks =
        new PriorityQueue<>(
            Comparator.comparingInt(Waiting::rank).thenComparingLong(Waiting::number));
    private @Nullable String readyIn;

    Line(Lane lane) {
      this.lane = lane;
    }
  }

  private final MemoryBroker broker;
  private final Map<String, Limit> limits = new HashMap<>();
  private final Map<Gate.Id, Gate.Bucket> buckets = new HashMap<>();
  private final Map<UUID, Line> lines = new LinkedHashMap<>();
  private final Map<String, LaneSet> sets = new HashMap<>();
  private final Map<UUID, Turn> permits = new HashMap<>();
  private final Set<Instant> planned = new HashSet<>();
  private Map<String, Limit> ofSettings = Map.of();
  private long numbers;

  MemoryAdmission(MemoryBroker broker) {
    this.broker = broker;
  }

  /** Sets the limits with which each test begins. */
  synchronized void declare(Map<String, Limit> declared) {
    ofSettings = declared;
    limits.putAll(declared);
  }

  synchronized void reset() {
    List.of(limits, buckets, lines, sets, permits).forEach(Map::clear);
    planned.clear();
    limits.putAll(ofSettings);
  }

  synchronized boolean hasLimit(String name) {
    return limits.containsKey(name);
  }

  /** Creates or replaces a limit. A new rate begins with a full burst. */
  synchronized void put(String name, Limit limit) {
    Limit before = limits.put(name, limit);
    if (before != null && !before.hasRatesOf(limit)) {
      buckets.keySet().removeIf(gate -> gate.limit().equals(name));
      lines.values().forEach(line -> line.lane.notBefore = null);
    }
    plan(broker.now());
  }

  /**
   * Lets a due task wait. One that holds its key, or the retry of one, is the first of its lane.
   */
  synchronized void enter(StoredTask task, Runnable publish) {
    Flow flow = task.options().flow();
    boolean isOrdered = flow.order() != Flow.Order.NONE;
    Line line =
        lines.computeIfAbsent(
            Lane.id(task.queue(), flow),
            id -> new Line(new Lane(id, task.queue(), flow.key(), isOrdered)));
    UUID holder = line.lane.holder;
    int rank = isOrdered ? 0 : -Objects.requireNonNullElse(task.options().priority(), 0);
    if (holder != null
        && (holder.equals(task.id()) || holder.equals(task.options().origin().retryOf()))) {
      line.lane.holder = null;
      rank = RETURNING;
    }
    line.lane.weight = flow.weight();
    Waiting waiting =
        new Waiting(task.id(), flow.turn(), rank, numbers++, broker.asFromHere(publish));
    line.tasks.add(waiting);
    Instant expires = task.options().expires();
    if (expires != null) { // the worker ends it, and does not run it
      broker.add(
          expires.plusMillis(1),
          null,
          "",
          () -> {
            if (withdraw(line, waiting)) {
              publish.run();
            }
          });
    }
    plan(broker.now());
  }

  private synchronized boolean withdraw(Line line, Waiting waiting) {
    return line.tasks.remove(waiting);
  }

  /**
   * Frees the permit of a task that has finished, or waits for its retry.
   *
   * @param note what its failure says, or null
   */
  synchronized void leave(StoredTask task, @Nullable TurnNote note) {
    Flow flow = task.options().flow();
    boolean wasAdmitted = permits.remove(task.id()) != null;
    Line line = lines.get(Lane.id(task.queue(), flow));
    if (line != null && task.state().isFinished()) {
      if (!wasAdmitted) {
        line.tasks.removeIf(one -> one.task.equals(task.id()));
      }
      boolean stops = task.state() == TaskState.FAILED && flow.order() == Flow.Order.STRICT;
      if (task.id().equals(line.lane.holder) && !stops) {
        line.lane.holder = null;
      }
    }
    if (note != null) {
      Gates gates = gates();
      gates.close(flow.turn(), note);
      keep(gates);
    }
    plan(broker.now());
  }

  private synchronized void plan(@Nullable Instant time) {
    if (time != null && planned.add(time)) {
      broker.add(
          time,
          null,
          "",
          () -> {
            Waiting next = admit(time);
            if (next != null) {
              next.publish.run();
              plan(broker.now());
            }
          });
    }
  }

  private synchronized @Nullable Waiting admit(Instant round) {
    planned.remove(round);
    Map<LaneSet, List<Lane>> ready = ready();
    Gates gates = gates();
    Choice choice =
        new Choice(gates, (set, most) -> ready.getOrDefault(set, List.of()), queue -> 1);
    Lane lane = choice.of(ready.keySet(), 1).keySet().stream().findAny().orElse(null);
    keep(gates);
    if (lane == null) {
      plan(choice.next());
      lines.values().forEach(line -> plan(line.lane.notBefore));
      return null;
    }
    Waiting first = Objects.requireNonNull(lines.get(lane.id)).tasks.remove();
    permits.put(first.task, first.turn);
    lane.holder = lane.isOrdered ? first.task : null;
    return first;
  }

  /** The lanes that have a task to offer. One that is new in its set goes behind the others. */
  private Map<LaneSet, List<Lane>> ready() {
    lines.values().removeIf(line -> line.tasks.isEmpty() && line.lane.holder == null);
    Map<LaneSet, List<Lane>> ready = new LinkedHashMap<>();
    for (Line line : lines.values()) {
      Lane lane = line.lane;
      lane.waiting = line.tasks.size();
      lane.limits = line.tasks.isEmpty() ? List.of() : line.tasks.element().turn.limits();
      if (lane.notBefore != null && !lane.notBefore.isAfter(broker.now())) {
        lane.notBefore = null;
      }
      String name = lane.readyIn();
      if (name != null) {
        LaneSet set = sets.computeIfAbsent(name, LaneSet::new);
        if (!name.equals(line.readyIn)) {
          set.enqueue(lane);
        }
        ready.computeIfAbsent(set, first -> new ArrayList<>()).add(lane);
      }
      line.readyIn = name;
    }
    return ready;
  }

  private Gates gates() {
    Gates gates = new Gates(limits, ids -> buckets, broker.now());
    permits.values().forEach(turn -> gates.hold(turn, true));
    return gates;
  }

  private void keep(Gates gates) {
    gates.all().stream()
        .filter(gate -> gate.changed() != null)
        .forEach(gate -> buckets.put(gate.id(), new Gate.Bucket(gate.openAt(), 0)));
  }
}
