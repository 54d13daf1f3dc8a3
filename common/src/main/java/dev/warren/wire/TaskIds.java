package dev.warren.wire;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Ids of tasks: UUIDs that begin with a timestamp. So ids are ordered by time, an index only grows
 * at its end, and a worker can measure how long a task has waited. 62 random bits make them hard to
 * guess. Thread-safe.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9562">RFC 9562: UUIDs of version 7 and 8</a>
 */
public final class TaskIds {

  private static final int TIME_SHIFT = 16;
  private static final int VERSION_SHIFT = 12;
  private static final long VARIANT = 0x8000_0000_0000_0000L;
  private static final long BELOW_VARIANT = 0x3FFF_FFFF_FFFF_FFFFL;

  /** Odd, so that no two items of a map get one id. */
  private static final long ITEM_STEP = 0x9E37_79B9_7F4A_7C15L;

  private TaskIds() {}

  /** Returns a new id of version 7. */
  public static String next() {
    return at(System.currentTimeMillis(), 7).toString();
  }

  /** As {@link #next}, for a task that no other machine sees. Its id is easier to guess. */
  public static String nextLocal() {
    return at(System.currentTimeMillis(), 7, ThreadLocalRandom.current()).toString();
  }

  /**
   * Returns a new id with a given timestamp.
   *
   * @param version 7, or 8 if the caller gives some of the random bits a meaning
   */
  public static UUID at(long epochMillis, int version) {
    return at(epochMillis, version, Secure.RANDOM);
  }

  /** Its creation takes a while, and a local pool never needs it. */
  private static final class Secure {
    static final SecureRandom RANDOM = new SecureRandom();
  }

  private static UUID at(long epochMillis, int version, Random random) {
    long high =
        epochMillis << TIME_SHIFT
            | (long) version << VERSION_SHIFT
            | random.nextInt(1 << VERSION_SHIFT);
    return new UUID(high, random.nextLong() & BELOW_VARIANT | VARIANT);
  }

  /** Returns the id of the item that is so many places behind the item with a given id. */
  public static UUID ofItem(UUID first, long places) {
    long low = first.getLeastSignificantBits() + places * ITEM_STEP;
    return new UUID(first.getMostSignificantBits(), (low & BELOW_VARIANT) | VARIANT);
  }

  /** Returns the UUID that a text is in its usual form; null for any other text. */
  public static @Nullable UUID parse(String text) {
    if (text.length() != 36) { // most other texts cost no exception
      return null;
    }
    try {
      UUID id = UUID.fromString(text);
      return id.toString().equalsIgnoreCase(text) ? id : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns the timestamp in an id; null if it has none, as the ids of Celery's clients. */
  public static @Nullable Instant createdAt(String id) {
    try {
      UUID uuid = UUID.fromString(id);
      boolean hasTime = uuid.version() == 7 || uuid.version() == 8;
      return hasTime ? Instant.ofEpochMilli(uuid.getMostSignificantBits() >>> TIME_SHIFT) : null;
    } catch (IllegalArgumentException e) {
      return null; // another client's id
    }
  }

  /**
   * Returns what the ids of all calls with one idempotency key have in common. Those are of version
   * 5, and differ in their lower half. Returns any other id as it is.
   */
  public static UUID stem(UUID id) {
    return id.version() == 5 ? new UUID(id.getMostSignificantBits(), VARIANT) : id;
  }
}
