package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a repeated request.
 *
 * @param key the caller's {@code Idempotency-Key} after a prefix that identifies the caller; at
 *     most 512 characters
 * @param fingerprint SHA-256 of the request, hexadecimal: the same key with another request is an
 *     error
 * @param context a hash of what else a repeat must share, such as its {@link CallerContext}. Null
 *     matches any
 */
public record Idempotency(String key, String fingerprint, @Nullable String context) {

  private static final String ANY_ITEMS = Hash.of("").hex();

  public Idempotency(String key, String fingerprint) {
    this(key, fingerprint, null);
  }

  /** Returns the key of a call whose caller has chosen its id. */
  public static Idempotency ofCall(UUID id, TaskOptions options) {
    return new Idempotency("call " + id, "", Hash.of(CallerContext.of(options)).hex());
  }

  /** Returns the key of a stored map. */
  public static Idempotency ofMap(String key) {
    return ofMap(key, "", "");
  }

  /**
   * As above, with a client's fingerprint of the items, and the call's arguments and context. An
   * empty text matches any.
   */
  public static Idempotency ofMap(String key, String items, String context) {
    return new Idempotency(
        "map " + Hash.of(key).hex(),
        Hash.of(items).hex(),
        context.isEmpty() ? null : Hash.of(context).hex());
  }

  /** Whether this key of a map was sent with other items than a stored fingerprint stands for. */
  public boolean hasOtherItems(String stored) {
    return !fingerprint.equals(stored)
        && !fingerprint.equals(ANY_ITEMS)
        && !stored.equals(ANY_ITEMS);
  }

  /** Whether this key was sent in another context than a stored one. */
  public boolean hasOtherContext(@Nullable String stored) {
    return context != null && stored != null && !context.equals(stored);
  }
}
