package dev.warren.engine.task;

import java.util.UUID;

/**
 * The items of a group that one task computes: a chunk.
 *
 * @param group the group's id
 * @param first the index of its first item in the group
 * @param items how many items it has, at least 1
 * @param done how many of them have an outcome, from the first on
 * @param failed how many of those have failed
 * @param generation how often the remaining items have been sent again; a reply of an older
 *     generation is about other items, and ignored
 * @param star whether an item is a list of arguments rather than the only argument
 */
public record GroupPart(
    UUID group, int first, int items, int done, int failed, int generation, boolean star) {

  /** How many items have no outcome. */
  public int left() {
    return items - done;
  }

  public GroupPart withOutcomes(int more, int moreFailed) {
    return new GroupPart(group, first, items, done + more, failed + moreFailed, generation, star);
  }

  public GroupPart sentAgain() {
    return new GroupPart(group, first, items, done, failed, generation + 1, star);
  }
}
