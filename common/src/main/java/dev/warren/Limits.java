package dev.warren;

import java.util.List;
import java.util.Optional;

/**
 * Reads and changes the limits of stored tasks while these flow. A change is no part of the
 * caller's transaction. Thread-safe. All methods block for an engine, and throw as {@link
 * StoredTasks#search} does; over the broker they need the permission {@code limits}.
 *
 * <ul>
 *   <li>A task gets the permits of all its limits together, or none.
 *   <li>A change to a limit outlasts a restart, until the limit's settings change.
 *   <li>A key's own numbers replace those of {@code per-key}. The total still holds.
 *   <li>An application with an embedded engine logs an error at its start if one of its tasks
 *       declares an unknown limit.
 *   <li>The handle of a direct call that is handed to the engine takes the task for lost after 7
 *       days without a result. The task fails with {@code LimitNotHeld} if it cannot be handed
 *       over: in a chunk from a Celery client, with a chain or a callback behind it, as a
 *       replacement, or without an engine.
 *   <li>The engine asks a Celery worker for its slots after its first heartbeat. Until then, and
 *       with {@code --without-heartbeat}, it admits only about four tasks that it has not seen
 *       start.
 *   <li>The load of a queue counts only the tasks that their limits would admit.
 *   <li>Tasks with the same limits form a set. The sets of a queue take turns, and within each set
 *       its keys do.
 *   <li>A task that a worker puts off, for its {@code rateLimit} for instance, holds back no other
 *       key.
 *   <li>A call that the engine refuses, for a missing limit for instance, stops a strictly ordered
 *       key as a failure does.
 * </ul>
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
