package dev.warren.it.kit;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives campaigns their seeds and faults. Both follow from the number in {@code .ci/turn}, which
 * {@code .ci/run} passes on, so each run of a commit gets the same ones.
 */
public final class Turn {

  private static final int NUMBER = Integer.getInteger("warren.test.turn", 0);

  /** Leaves room for the tests that count up from their first seed. */
  private static final int SEEDS_PER_TURN = 1_000;

  private Turn() {}

  /** Returns and prints the seed in a system property, or else this turn's. */
  public static long seed(String property) {
    long seed = Long.getLong(property, 1 + (long) NUMBER * SEEDS_PER_TURN);
    System.out.printf("[turn] -D%s=%d%n", property, seed);
    return seed;
  }

  /**
   * Returns and prints the faults to inject, in their given order.
   *
   * @param property may hold a regular expression that chooses faults by their {@code toString()}
   * @param cycle the number of short runs that together inject all faults. A full run injects all
   */
  public static <T> List<T> faults(String property, List<T> all, int cycle) {
    String pattern = System.getProperty(property);
    List<T> chosen =
        pattern == null
            ? slice(all, Ci.count(cycle, 1), NUMBER)
            : all.stream().filter(fault -> fault.toString().matches(pattern)).toList();
    if (chosen.isEmpty()) {
      throw new IllegalArgumentException(
          "-D%s=%s matches none of %s".formatted(property, pattern, all));
    }
    System.out.printf(
        "[turn] -D%s='%s'%n",
        property, String.join("|", chosen.stream().map(String::valueOf).toList()));
    return chosen;
  }

  /** As {@link #faults}, for alternatives of which a short run takes one, such as servers. */
  public static <T> List<T> alternatives(String property, List<T> all) {
    return faults(property, all, all.size());
  }

  /** A share runs on every eleventh turn, and so meets each remainder of a shorter cycle. */
  static <T> List<T> slice(List<T> all, int cycle, int turn) {
    return IntStream.range(0, all.size())
        .filter(i -> i % cycle == turn % cycle)
        .mapToObj(all::get)
        .toList();
  }
}
