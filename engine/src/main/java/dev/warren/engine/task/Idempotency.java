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

  /** Returns the key of a stored map. The items of a map are not compared. */
  public static Idempotency ofMap(String key) {
    return new Idempotency("map " + Hash.of(key).hex(), Hash.of("").hex());
  }
}
