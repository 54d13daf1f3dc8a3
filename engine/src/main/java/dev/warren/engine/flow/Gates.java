package dev.warren.engine.flow;

import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The gates of all limits during one round of the admission. Not thread-safe. */
public final class Gates {

  private final Map<String, Limit> limits;
  private final Function<Set<Gate.Id>, Map<Gate.Id, Gate.Bucket>> buckets;
  private final OwnKeys own;
  private final Instant now;
  private final Map<Gate.Id, Gate> gates = new HashMap<>();
  private final Map<Path, List<Gate>> byTurn = new HashMap<>();

  private record Path(List<String> limits, @Nullable String key) {}

  /**
   * The keys that have numbers of their own.
   *
   * @param limits the limits that have such keys
   */
  record OwnKeys(Set<String> limits, Function<Set<Gate.Id>, Map<Gate.Id, Limit.Rule>> rules) {}

  /**
   * Creates gates that have admitted nothing.
   *
   * @param buckets reads those buckets that are stored
   */
  Gates(
      Map<String, Limit> limits,
      Function<Set<Gate.Id>, Map<Gate.Id, Gate.Bucket>> buckets,
      OwnKeys own,
      Instant now) {
    this.own = own;
    this.limits = limits;
    this.buckets = buckets;
    this.now = now;
  }

  /** Reads the gates of many turns at once. */
  public void load(Collection<Turn> turns) {
    Set<Gate.Id> missing = new HashSet<>();
    turns.forEach(turn -> missing.addAll(ids(turn.limits(), turn.key())));
    read(missing);
  }

  private void read(Set<Gate.Id> ids) {
    ids.removeIf(gates::containsKey);
    Map<Gate.Id, Gate.Bucket> stored = ids.isEmpty() ? Map.of() : buckets.apply(ids);
    Map<Gate.Id, Limit.Rule> ofKeys =
        own.rules.apply(
            ids.stream()
                .filter(id -> id.key() != null && own.limits.contains(id.limit()))
                .collect(Collectors.toSet()));
    for (Gate.Id id : ids) {
      Limit limit = Objects.requireNonNull(limits.get(id.limit()));
      gates.put(
          id,
          new Gate(
              id,
              id.key() == null
                  ? limit.total()
                  : ofKeys.getOrDefault(id, Limit.Rule.NONE).or(limit.perKey()),
              stored.getOrDefault(id, Gate.Bucket.FULL),
              now));
    }
  }

  /** A limit that was deleted has no gates. */
  private List<Gate.Id> ids(List<String> names, @Nullable String key) {
    List<Gate.Id> ids = new ArrayList<>();
    for (String name : names) {
      if (limits.containsKey(name)) {
        ids.add(new Gate.Id(name, null));
        if (key != null) {
          ids.add(new Gate.Id(name, key));
        }
      }
    }
    return ids;
  }

  /**
   * The gates that a task has to pass.
   *
   * @param key null for only those of the totals
   */
  public List<Gate> of(List<String> names, @Nullable String key) {
    return byTurn.computeIfAbsent(
        new Path(names, key),
        _ -> {
          List<Gate.Id> ids = ids(names, key);
          read(new HashSet<>(ids));
          return ids.stream().map(gates::get).filter(Objects::nonNull).toList();
        });
  }

  /** Returns the gates with these ids, without those of deleted limits. */
  List<Gate> of(List<Gate.Id> ids) {
    read(
        ids.stream()
            .filter(id -> limits.containsKey(id.limit()))
            .collect(Collectors.toCollection(HashSet::new)));
    return ids.stream().map(gates::get).filter(Objects::nonNull).toList();
  }

  /** Whether one of these limits restricts the tasks of a key. */
  boolean restrictKeys(List<String> names) {
    return names.stream().anyMatch(own.limits::contains)
        || gates.values().stream().anyMatch(gate -> gate.id().key() != null && gate.countsCost())
        || names.stream()
            .map(limits::get)
            .anyMatch(limit -> limit != null && !limit.perKey().equals(Limit.Rule.NONE));
  }

  /** Whether one of these limits pauses every key. */
  boolean pauseKeys(List<String> names) {
    return names.stream()
        .filter(name -> !own.limits.contains(name))
        .map(limits::get)
        .filter(Objects::nonNull)
        .map(Limit::perKey)
        .anyMatch(rule -> Objects.equals(rule.concurrent(), 0) || rule.perSecond() == 0);
  }

  /** Counts a task that an earlier round has admitted. */
  public void hold(Turn turn, boolean hasStarted, Instant admittedAt) {
    of(turn.limits(), turn.key()).forEach(gate -> gate.hold(turn.tokens(), hasStarted, admittedAt));
  }

  /** Returns the gates that have reopened with a task, and have admitted no other since. */
  List<Gate> probedBy(Turn turn, Instant admittedAt) {
    return of(turn.limits(), turn.key()).stream()
        .filter(gate -> gate.isLoneProbe(admittedAt))
        .toList();
  }

  /** Counts a task whose permits this round frees. */
  void release(Turn turn) {
    of(turn.limits(), turn.key()).forEach(Gate::release);
  }

  /** Closes what the failure of a task asks for. A task closes only limits of its own. */
  public void close(Turn turn, TurnNote note, Instant admittedAt, boolean isOftenRefused) {
    if (note.closes() != null && turn.limits().contains(note.closes())) {
      for (Gate gate : of(List.of(note.closes()), turn.key())) {
        if (note.keyOnly() == (gate.id().key() != null)) {
          gate.close(Duration.ofMillis(note.millis()), admittedAt, isOftenRefused);
        }
      }
    }
  }

  /** Notes that a worker has not begun a task. Returns whether a closing may be the reason. */
  boolean withdraw(Turn turn, Instant admittedAt) {
    boolean isClosed = false;
    for (Gate gate : of(turn.limits(), turn.key())) {
      isClosed |= gate.withdraw(admittedAt);
    }
    return isClosed;
  }

  /** The gates that this round has looked at. */
  public Collection<Gate> all() {
    return gates.values();
  }

  /** How many keys have an admitted task under a limit. */
  int busyKeys() {
    return (int)
        gates.values().stream()
            .filter(gate -> gate.id().key() != null && gate.admitted() > 0)
            .count();
  }
}
