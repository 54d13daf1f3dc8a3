package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.time.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a message in {@link DelayQueues}: its target queue and its timestamps. Pure
 * functions.
 */
public final class DelayHeaders {

  /** The queue that a message goes to when it is due: a task queue's name. */
  public static final String QUEUE = "warren_delay_queue";

  /**
   * When the message is due, in milliseconds since 1970 by the clock of the process that delayed
   * it.
   */
  public static final String DUE = "warren_delay_due";

  /** When the message leaves its level, in milliseconds since 1970. */
  static final String LEAVES = "warren_delay_leaves";

  /** How often in a row the message came early, because the clocks of its movers are ahead. */
  static final String EARLY = "warren_delay_early";

  /**
   * The least number of milliseconds that the message stays in its level, whatever a clock says,
   * because it came early.
   */
  static final String AT_LEAST = "warren_delay_at_least";

  /**
   * The message's priority. In a level it has none, or it would overtake messages that leave before
   * it.
   */
  static final String PRIORITY = "warren_delay_priority";

  private static final long CLOCKS_DIFFER_MILLIS = 1_000;
  private static final Duration FIRST_STAY = Duration.ofSeconds(1);
  private static final int MOST_DOUBLINGS = 6;

  private DelayHeaders() {}

  /**
   * The properties of a message that enters its first level.
   *
   * @param now milliseconds since 1970
   * @param millis the delay
   */
  static BasicProperties delayed(
      BasicProperties properties, String queue, int level, long now, long millis) {
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put(QUEUE, queue);
    headers.put(DUE, now + millis);
    headers.put(LEAVES, DelayLevels.leaves(level, now, now + millis));
    long early = timesEarly(properties, now);
    headers.put(EARLY, early);
    headers.put(
        AT_LEAST, new Backoff(FIRST_STAY, Duration.ofMillis(millis)).after(early).toMillis());
    return inLevel(properties, headers);
  }

  /** The properties of a message that moves on to another level. */
  public static BasicProperties moved(BasicProperties properties, int level, long now, long due) {
    Map<String, Object> next = new HashMap<>();
    next.put(LEAVES, DelayLevels.leaves(level, now, due));
    next.put(AT_LEAST, 0L);
    return inLevel(properties, next);
  }

  private static BasicProperties inLevel(BasicProperties properties, Map<String, Object> headers) {
    if (properties.getPriority() != null && number(properties, PRIORITY) == null) {
      headers.put(PRIORITY, properties.getPriority());
    }
    return withHeaders(properties, headers).builder().priority(null).build();
  }

  /** The properties of a message that leaves the levels: it has its priority again. */
  public static BasicProperties released(BasicProperties properties) {
    Long priority = number(properties, PRIORITY);
    if (priority == null) {
      return properties;
    }
    Map<String, Object> headers = new LinkedHashMap<>(properties.getHeaders());
    headers.remove(PRIORITY);
    return properties.builder().headers(headers).priority(priority.intValue()).build();
  }

  /**
   * How often in a row a message has left the levels early. Each time a mover holds the message for
   * longer, whatever the clock says. So a clock that is ahead causes no busy loop.
   */
  private static long timesEarly(BasicProperties properties, long now) {
    Long due = number(properties, DUE);
    if (due == null || now + CLOCKS_DIFFER_MILLIS >= due) {
      return 0;
    }
    Long before = number(properties, EARLY);
    return Math.min(MOST_DOUBLINGS, before == null ? 1 : Math.max(0, before) + 1);
  }

  /** A number in a message's headers, which any client can write; null if there is none. */
  public static @Nullable Long number(BasicProperties properties, String header) {
    return AmqpMessages.header(properties, header) instanceof Number number
        ? number.longValue()
        : null;
  }

  /** The same properties with these headers added or replaced. */
  public static BasicProperties withHeaders(BasicProperties properties, Map<String, Object> added) {
    Map<String, Object> headers = new LinkedHashMap<>();
    if (properties.getHeaders() != null) {
      headers.putAll(properties.getHeaders());
    }
    headers.putAll(added);
    return properties.builder().headers(headers).build();
  }
}
