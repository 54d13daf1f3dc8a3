package dev.warren;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes schedules while the application runs, such as one for each tenant. Thread-safe.
 *
 * <pre>{@code
 * schedules.put("digest-" + tenant, Cron.of("0 7 * * *", zone), DOCS.run(d -> d.digest(tenant)));
 * }</pre>
 *
 * <p>A change travels as {@link StoredTasks#enqueue} does, and fails as that does. So it commits
 * with the caller's transaction, and the changes of one schedule keep their order. One that the
 * engine refuses is a failed task of the name {@value #TASK}. Outside a transaction, its caller
 * also gets a {@link WarrenException.RequestRefusedException}. The other methods throw as {@link
 * StoredTasks#search} does. Over the broker, all need the permission {@code schedules}.
 *
 * <p>An id has 1 to 200 of the characters {@code a-z 0-9 . _ -}. With any other, a change throws
 * {@link IllegalArgumentException}.
 */
public interface Schedules {

  /** The name under which changes travel. */
  String TASK = "warren.schedule";

  /**
   * A schedule, as it was when the engine read it.
   *
   * @param task the name of its task
   * @param times when it fires, in English
   * @param nextAt when it fires next; null if it is paused or has no more ticks
   * @param lastTick the latest tick that has fired, or null
   */
  record Status(
      String id,
      String task,
      String times,
      boolean paused,
      @Nullable Instant nextAt,
      @Nullable Instant lastTick) {}

  /**
   * Creates or replaces a schedule. Each tick stores the call, with the context that this thread
   * has now. A schedule keeps its pause, and its next tick unless its times change.
   *
   * @throws IllegalArgumentException if the times are wrong, or the call has an id, an idempotency
   *     key, a start or an expiry
   */
  void put(String id, Cron times, TaskCall<?> call);

  /** Deletes a schedule, if there is one. The tasks that it has submitted stay. */
  void delete(String id);

  /** Stops a schedule from firing. */
  void pause(String id);

  /** Lets a paused schedule fire again, from its next tick on. */
  void resume(String id);

  /** Stores the schedule's call now, beside its ticks. This is no part of a transaction. */
  TaskId<Object> runNow(String id);

  /** Returns a schedule; empty if none has this id. */
  Optional<Status> find(String id);

  /**
   * Returns up to 100 schedules, sorted by id.
   *
   * @param text a part of their id or of their task's name; empty for all
   * @param after the {@link Page#next} of the page before; null for the first one
   */
  Page<Status> list(String text, @Nullable String after);
}
