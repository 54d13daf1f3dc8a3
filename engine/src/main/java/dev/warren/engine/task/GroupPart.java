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
 * @param isApart whether the remaining items are sent one by one, because a chunk has ended
 *     abnormally
 */
public record GroupPart(
    UUID group,
    int first,
    int items,
    int done,
    int failed,
    int generation,
    boolean star,
    boolean isApart) {

  /** Creates a part whose items are sent together. */
  public GroupPart(
      UUID group, int first, int items, int done, int failed, int generation, boolean star) {
    this(group, first, items, done, failed, generation, star, false);
  }

  /** How many items its current message has. */
  public int sent() {
    return isApart ? Math.min(1, left()) : left();
  }

  public GroupPart apart() {
    return new GroupPart(group, first, items, done, failed, generation, star, true);
  }

  /** How many items have no outcome. */
  public int left() {
    return items - done;
  }

  public GroupPart withOutcomes(int more, int moreFailed) {
    return new GroupPart(
        group, first, items, done + more, failed + moreFailed, generation, star, isApart);
  }

  public GroupPart sentAgain() {
    return new GroupPart(group, first, items, done, failed, generation + 1, star, isApart);
  }
}
