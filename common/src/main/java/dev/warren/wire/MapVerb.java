package dev.warren.wire;

import org.jspecify.annotations.NullMarked;

/**
 * What a client asks about a stored map, with the members of each request. Any engine answers, and
 * each request may be repeated.
 */
@NullMarked
public enum MapVerb {
  /** The {@code id} of the map that has a {@code key}, if there is one. */
  FIND,
  /**
   * Adds {@code items} from the index {@code first} on. The {@code call}, {@code star} and {@code
   * chunkSize} are the same in all requests of a map. Answers with the chunk size in effect.
   */
  ADD,
  /**
   * Copies the next items of the map {@code source} that have no result, and lets them run after
   * the last page. Answers with {@code items} and {@code next}, which the following request
   * repeats, and at last with the {@code id} of the map that runs them.
   */
  RETRY,
  /**
   * Lets a map of so many {@code items} run. Its {@code id}, or that of the map with its {@code
   * key}.
   */
  SEAL,
  /** The members of {@link dev.warren.StoredMap.Status}. */
  STATUS,
  /**
   * The {@code outcomes} that are there, in order {@code from} an index, and whether they are the
   * {@code last}. Each has a value {@code v} or an error {@code e}.
   */
  RESULTS,
  /** Cancels the map: whether it was {@code unfinished}. */
  CANCEL;

  /** Returns the idempotency key of the map that runs the failed items of another again. */
  public static String keyOfRetry(String map) {
    return "\n" + map; // no task has an empty name
  }
}
