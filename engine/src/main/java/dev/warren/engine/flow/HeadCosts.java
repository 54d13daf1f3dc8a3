package dev.warren.engine.flow;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Reads the costs of the next tasks of lanes, in few queries. For one round; not thread-safe. */
final class HeadCosts {
  private static final int READ_AHEAD = 16;

  private final TurnRows turns;
  private final Map<UUID, List<Integer>> costs = new HashMap<>();

  HeadCosts(TurnRows turns) {
    this.turns = turns;
  }

  /**
   * Returns the cost of the task at an index of its lane.
   *
   * @param others the lanes that will be asked for next
   */
  int of(Lane lane, int index, Collection<Lane> others) {
    if (!costs.containsKey(lane.id)) {
      List<UUID> ids = Stream.concat(Stream.of(lane), others.stream()).map(one -> one.id).toList();
      Map<UUID, String> firsts = turns.heads(ids, "cost");
      ids.forEach(
          id -> costs.putIfAbsent(id, List.of(Integer.valueOf(firsts.getOrDefault(id, "0")))));
    }
    List<Integer> known = costs.getOrDefault(lane.id, List.of());
    if (index >= known.size()) {
      known = turns.costs(lane.id, READ_AHEAD * index);
      costs.put(lane.id, known);
    }
    return index < known.size() ? Math.max(1, known.get(index)) : 1;
  }
}
