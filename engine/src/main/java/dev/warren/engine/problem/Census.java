package dev.warren.engine.problem;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished tasks of the store, counted.
 *
 * @param at when the count began; it has no later task
 */
public record Census(Instant at, Map<Kind, Count> counts) {

  /**
   * What tasks are counted by.
   *
   * @param task empty for the names beyond {@link CensusWalk#MOST_KINDS}
   * @param application of the code that has run a durable task last; else null
   * @param version that has recorded its oldest step, or else has run it last
   */
  public record Kind(
      String task, String queue, @Nullable String application, @Nullable String version) {}

  /**
   * Some tasks.
   *
   * @param tasks includes those that only plan such a call
   * @param planned those that only plan it
   * @param waiting those that do not run now, without planned calls
   * @param oldest when the first of them was submitted
   * @param turns those that are due, and wait behind a limit or a key
   */
  public record Count(long tasks, long planned, long waiting, Instant oldest, Turns turns) {
    Count plus(Count other) {
      return new Count(
          tasks + other.tasks,
          planned + other.planned,
          waiting + other.waiting,
          oldest.isBefore(other.oldest) ? oldest : other.oldest,
          turns.plus(other.turns));
    }
  }

  /**
   * Tasks that wait for their turn.
   *
   * @param oldest since when the first of them is due; null if there is none
   */
  public record Turns(long tasks, @Nullable Instant oldest) {
    Turns plus(Turns other) {
      boolean isOlder = other.oldest == null || (oldest != null && oldest.isBefore(other.oldest));
      return new Turns(tasks + other.tasks, isOlder ? oldest : other.oldest);
    }
  }

  /** By queue; without the queues in which no task waits for its turn. */
  public Map<String, Turns> turns() {
    Map<String, Turns> turns = new TreeMap<>();
    counts.forEach((kind, count) -> turns.merge(kind.queue, count.turns, Turns::plus));
    turns.values().removeIf(some -> some.tasks == 0);
    return turns;
  }
}
