package dev.warren.benchmark;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a {@link StoredLoad} submits tasks. A round has one of the first eight, and any of the
 * others.
 */
enum Way {
  /** Callers submit, and do not wait for results. The round's size is their number. */
  CALLS,
  /** Each caller waits for its task's result. */
  WAITING,
  /** Calls arrive at a fixed rate, which is the size, and wait for their results. */
  PACED,
  /** One call submits as many tasks as the size says. */
  BATCH,
  /** Ten batches a second. The size is the number of tasks a second. */
  STEADY,
  /** Tasks run under a limit on concurrency. The size is the milliseconds of each. */
  LIMITED,
  /** The same without a limit. */
  SLEEPING,

  /** No task; the side's tables are vacuumed and analysed. */
  VACUUM,

  STEPS,
  /** The caller's transaction has one insert beside the task. */
  TRANSACTION,
  REST,
  /** Over REST, the argument is 10,000 random characters. */
  ARGUMENT_10_KB,
  /** Over REST, the argument is 100,000 random characters. */
  ARGUMENT_100_KB,
  /** See {@link DelayedSockets}. */
  DELAY;

  /** Parses names with {@code +} between them. */
  static Set<Way> parse(String names) {
    return EnumSet.copyOf(Stream.of(names.split("\\+")).map(Way::valueOf).toList());
  }

  static boolean waits(Set<Way> way) {
    return way.contains(WAITING) || way.contains(PACED);
  }
}
