package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import java.util.stream.IntStream;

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
    return ofMap(key, "", "");
  }

  /**
   * As above, with a client's fingerprints of the items and of the call's arguments. An empty one
   * matches any.
   */
  public static Idempotency ofMap(String key, String items, String arguments) {
    return new Idempotency(
        "map " + Hash.of(key).hex(), Hash.of(items).hex() + ":" + Hash.of(arguments).hex());
  }

  /** Whether this key of a map was sent with other items or arguments than a stored fingerprint. */
  public boolean isOfOtherMap(String stored) {
    String[] own = fingerprint.split(":", -1);
    String[] other = stored.split(":", -1); // an earlier release has stored only the items'
    String any = Hash.of("").hex();
    return IntStream.range(0, Math.min(own.length, other.length))
        .anyMatch(i -> !own[i].equals(other[i]) && !own[i].equals(any) && !other[i].equals(any));
  }
}
