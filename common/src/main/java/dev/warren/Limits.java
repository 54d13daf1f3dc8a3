package dev.warren;

import java.util.List;
import java.util.Optional;

/**
 * Reads and changes the limits of stored tasks while these flow. A change is no part of the
 * caller's transaction. Thread-safe. All methods block for an engine, and throw as {@link
 * StoredTasks#search} does; over the broker they need the permission {@code limits}.
 */
public interface Limits {

  /**
   * A limit and its use.
   *
   * @param perKey holds for each key that has no limit of its own
   * @param admitted tasks that hold a permit: they run, or wait for a slot
   * @param waiting tasks that are due, and have no permit
   */
  record Status(String name, Limit total, Limit perKey, int admitted, long waiting) {}

  /** Creates or replaces a limit over all keys together. Keys keep their own limits. */
  default void put(String name, Limit total) {
    put(name, total, Limit.NONE);
  }

  /** As above, with a part that holds for each key. */
  void put(String name, Limit total, Limit perKey);

  /**
   * Gives one key of a limit its own numbers. For those that it leaves out, the limit's part for
   * each key holds. The total holds in any case.
   *
   * @throws WarrenException.RequestRefusedException if no limit has this name
   */
  void put(String name, String key, Limit own);

  /** Deletes a limit with those of its keys, which frees its tasks. Returns whether it existed. */
  boolean delete(String name);

  /** Takes a key's own numbers away. Returns whether it had any. */
  boolean delete(String name, String key);

  /** Returns all limits, by name. */
  List<Status> list();

  /** Returns a limit; empty if none has this name. */
  default Optional<Status> find(String name) {
    return list().stream().filter(limit -> limit.name().equals(name)).findAny();
  }

  /** Returns a key's own numbers; empty if it has none. */
  Optional<Limit> find(String name, String key);
}
