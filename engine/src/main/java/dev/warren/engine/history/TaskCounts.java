package dev.warren.engine.history;

import dev.warren.engine.task.CountedTask;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.schedule.Hash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts tasks in memory, until {@link #take} empties it. Thread-safe; never blocks for long.
 *
 * <ul>
 *   <li>C1: At most {@value #MOST} combinations of queue, task, worker and outcome have a count of
 *       their own. The rest is counted under the name {@value #OTHER}, by outcome.
 *   <li>C2: As many combinations with a key have a count of their own. The rest is counted without
 *       its key.
 * </ul>
 */
public final class TaskCounts {

  static final int MOST = 200;
  static final String OTHER = CountedTask.OTHER;

  private Map<Key, Times> counts = new HashMap<>(); // guarded by this
  private int keyed; // of the counts; guarded by this

  private record Key(String queue, String task, String worker, TaskOutcome outcome, String key) {}

  private static final class Times {
    private final Durations run = new Durations();
    private final Durations wait = new Durations();
    private long tasks;
  }

  /**
   * How many tasks had the same outcome.
   *
   * @param runTimes see {@link Durations#toText}
   * @param waitTimes see {@link Durations#toText}
   * @param key its {@link #digest}; empty if the tasks have none, or none with a count of its own
   */
  public record Count(
      String queue,
      String task,
      String worker,
      TaskOutcome outcome,
      long tasks,
      String runTimes,
      String waitTimes,
      String key) {}

  /** Counts a task. */
  public synchronized void add(CountedTask task) {
    Key key = new Key(task.queue(), task.task(), task.worker(), task.outcome(), task.key());
    if (!key.key.isEmpty() && !counts.containsKey(key)) {
      if (keyed < MOST) {
        keyed++;
      } else {
        key = new Key(task.queue(), task.task(), task.worker(), task.outcome(), "");
      }
    }
    if (key.key.isEmpty() && !counts.containsKey(key) && counts.size() - keyed >= MOST) {
      key = new Key(OTHER, OTHER, OTHER, task.outcome(), "");
    }
    Times times = counts.computeIfAbsent(key, added -> new Times());
    times.tasks++;
    if (task.ranFor() != null) {
      times.run.add(task.ranFor());
    }
    if (task.waitedFor() != null) {
      times.wait.add(task.waitedFor());
    }
  }

  /** Returns all counts, and begins again at zero. */
  public List<Count> take() {
    Map<Key, Times> taken;
    synchronized (this) {
      taken = counts;
      counts = new HashMap<>();
      keyed = 0;
    }
    return taken.entrySet().stream().map(entry -> count(entry.getKey(), entry.getValue())).toList();
  }

  private static Count count(Key key, Times times) {
    return new Count(
        key.queue,
        key.task,
        key.worker,
        key.outcome,
        times.tasks,
        times.run.toText(),
        times.wait.toText(),
        key.key.isEmpty() ? "" : digest(key.key));
  }

  /** A key may name a person, and counts outlive an erasure. */
  static String digest(String key) {
    return Hash.of(key).hex();
  }
}
