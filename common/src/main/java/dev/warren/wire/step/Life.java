package dev.warren.wire.step;

import dev.warren.schedule.Hash;
import dev.warren.wire.celery.CustomHeaders;
import java.security.SecureRandom;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The life of a stored task: a random number that its store draws when it inserts the task. An id
 * can come back after its task was deleted, and then has another life. Only the task's messages
 * carry the number, so it also proves that a worker has one of them.
 */
public final class Life {
  /** The header of a task's message, and the member of a reply. */
  public static final String HEADER = CustomHeaders.LIFE;

  /** The argument of a revocation that names the lives for which it holds, by ids. */
  public static final String OF_REVOKED = "warren_lives";

  /** What a claim names if its message has no life. No task has this one. */
  public static final long NONE = 0;

  private static final SecureRandom RANDOM = new SecureRandom();

  private Life() {}

  /** Draws a life. */
  public static long next() {
    return RANDOM.nextLong() | 1;
  }

  /** Returns the life in the headers of a message, or null. */
  public static @Nullable Long of(Map<String, ? extends @Nullable Object> headers) {
    return headers.get(HEADER) instanceof Number life ? Long.valueOf(life.longValue()) : null;
  }

  /** Returns a text that stands for one life of an id, and does not give the life away. */
  public static String name(String id, long life) {
    return Hash.uuid("life\n" + id + "\n" + life).toString();
  }

  /** Returns what a revocation takes for one life of an id. Celery's workers know none. */
  public static String ofRevoked(String id, long life) {
    return id + '\0' + name(id, life);
  }
}
