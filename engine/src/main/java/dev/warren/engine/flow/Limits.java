package dev.warren.engine.flow;

import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.wire.Precondition;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.TurnRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The limits, and the tasks whose code declares some. Thread-safe; blocks for the database. */
public final class Limits implements FlowRules {

  private static final Duration KNOWN_FOR = Duration.ofSeconds(1);

  /** A call with an unknown limit costs no query if another one just has. */
  private static final Duration UNKNOWN_FOR = Duration.ofMillis(20);

  private final LimitRows rows;
  private final WorkerRegistry workers;
  private final Map<String, Limit> ofSettings;
  private volatile boolean isDeclared;
  private volatile Read<Map<String, Limit>> known = new Read<>(Map.of(), KNOWN_FOR);
  private volatile Read<Map<String, TurnRule>> rules = new Read<>(Map.of(), KNOWN_FOR);

  private record Read<T>(T value, long at) {

    Read(T value, Duration ago) {
      this(value, System.nanoTime() - ago.toNanos());
    }

    boolean isOlderThan(Duration age) {
      return System.nanoTime() - at >= age.toNanos();
    }
  }

  Limits(LimitRows rows, WorkerRegistry workers, Map<String, Limit> ofSettings) {
    this.rows = rows;
    this.workers = workers;
    this.ofSettings = ofSettings;
    this.isDeclared = ofSettings.isEmpty();
  }

  /** Stores the limits of the settings, unless that is done. */
  void declare() {
    if (!isDeclared) {
      rows.declare(ofSettings);
      isDeclared = true;
    }
  }

  /** Stores the limits of the settings again, and forgets what it has read. */
  public void readAgain() {
    isDeclared = ofSettings.isEmpty();
    declare();
    readLimits();
    rules = new Read<>(Map.of(), KNOWN_FOR);
  }

  @Override
  public boolean hasLimit(String name) {
    Read<Map<String, Limit>> read = known;
    if (read.isOlderThan(read.value.containsKey(name) ? KNOWN_FOR : UNKNOWN_FOR)) {
      declare();
      read = readLimits();
    }
    return read.value.containsKey(name);
  }

  /** Only a key's own numbers may be higher, so they are read if the usual ones are too low. */
  @Override
  public long maxCost(String name, String key, int cost) {
    Limit limit = known.value.get(name);
    if (limit == null) {
      return Long.MAX_VALUE;
    }
    Limit.Rule ofKey = limit.perKey();
    if (cost > ofKey.maxCost()) {
      ofKey = rows.keys().find(name, key).orElse(Limit.Rule.NONE).or(ofKey);
    }
    return Math.min(limit.total().maxCost(), ofKey.maxCost());
  }

  private Read<Map<String, Limit>> readLimits() {
    Read<Map<String, Limit>> read = new Read<>(rows.all(), Duration.ZERO);
    known = read;
    return read;
  }

  /** Among workers that disagree, the one that has started last counts. */
  @Override
  public @Nullable TurnRule declared(String task) {
    if (rules.isOlderThan(KNOWN_FOR)) {
      Map<String, TurnRule> all = new HashMap<>();
      workers.online().stream()
          .sorted(Comparator.comparingLong(worker -> -worker.event().warren("uptime").asLong(0)))
          .forEach(worker ->
              worker
                  .event()
                  .warren(TurnRule.MEMBER)
                  .forEachEntry((name, rule) -> all.put(name, TurnRule.read(rule))));
      rules = new Read<>(all, Duration.ZERO);
    }
    return rules.value.get(task);
  }

  /**
   * Creates or replaces a limit, and returns whether it is new.
   *
   * @throws RefusalException {@code invalid-limit} if there are too many, or {@code
   *     precondition-failed}
   */
  public boolean put(String name, Limit limit, Precondition expected) {
    Set<String> names = readLimits().value.keySet();
    if (names.size() >= LimitRows.MOST && !names.contains(name)) {
      throw new RefusalException(
          Refusal.INVALID_LIMIT,
          "there are %d limits already; delete one, or use one limit with perKey"
              .formatted(names.size()));
    }
    boolean isNew = rows.put(name, limit, expected);
    readLimits();
    return isNew;
  }

  /** Deletes a limit, which frees its tasks. Returns whether it existed. */
  public boolean delete(String name, Precondition expected) {
    boolean existed = rows.delete(name, expected);
    readLimits();
    return existed;
  }
}
