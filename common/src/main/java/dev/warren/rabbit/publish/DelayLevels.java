package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The levels of {@link DelayQueues}: in each level a message waits twice as long as in the level
 * before. Pure functions; timestamps are milliseconds since 1970.
 */
public final class DelayLevels {

  /** The longest level is a little over an hour; longer delays pass it several times. */
  public static final int LEVELS = 13;

  /** In the shortest level a message waits until it is due, up to twice this time. */
  static final Duration SHORTEST = Duration.ofSeconds(1);

  private static final String PREFIX = "warren.delay.";

  private DelayLevels() {}

  /** The queue of a level. */
  public static String queue(int level) {
    return PREFIX + (1L << level) + "s";
  }

  /** The queues of all levels, the shortest level first. */
  static List<String> queues() {
    return IntStream.range(0, LEVELS).mapToObj(DelayLevels::queue).toList();
  }

  /** How long a message stays in a level. */
  static Duration stay(int level) {
    return SHORTEST.multipliedBy(1L << level);
  }

  /** The longest level that is not longer than the rest of a delay. */
  public static int levelOf(long millis) {
    long units = Math.max(1, millis / SHORTEST.toMillis());
    return Math.min(LEVELS - 1, Long.SIZE - 1 - Long.numberOfLeadingZeros(units));
  }

  /** When a message leaves a level that it enters now; it leaves the shortest when it is due. */
  public static long leaves(int level, long now, long due) {
    return level == 0 ? due : Math.min(due, now + stay(level).toMillis());
  }

  /** How long a mover holds a message of a level. A message without headers leaves at once. */
  public static long waitFor(BasicProperties properties, int level, long now) {
    Long leaves = DelayHeaders.number(properties, DelayHeaders.LEAVES);
    Long atLeast = DelayHeaders.number(properties, DelayHeaders.AT_LEAST);
    long longest = stay(level).toMillis() * (level == 0 ? 2 : 1);
    long until = leaves == null ? now : Math.max(now, Math.min(leaves, now + longest));
    return Math.max(until - now, atLeast == null ? 0 : Math.min(atLeast, longest));
  }
}
