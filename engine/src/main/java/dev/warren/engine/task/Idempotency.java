package dev.warren.engine.task;

import dev.warren.schedule.Hash;

/**
 * Identifies a repeated request.
 *
 * @param key the caller's {@code Idempotency-Key} after a prefix that identifies the caller; at
 *     most 512 characters
 * @param fingerprint SHA-256 of the request, hexadecimal: the same key with another request is an
 *     error
 */
public record Idempotency(String key, String fingerprint) {

  /** Returns the key of a stored map. */
  public static Idempotency ofMap(String key) {
    return ofMap(key, "");
  }

  /** As above, with a client's fingerprint of the items; an empty one matches any items. */
  public static Idempotency ofMap(String key, String items) {
    return new Idempotency("map " + Hash.of(key).hex(), Hash.of(items).hex());
  }

  /** Whether this key of a map was sent with other items than those of a stored fingerprint. */
  public boolean hasOtherItems(String stored) {
    String unknown = Hash.of("").hex();
    return !fingerprint.equals(stored) && !fingerprint.equals(unknown) && !stored.equals(unknown);
  }
}
