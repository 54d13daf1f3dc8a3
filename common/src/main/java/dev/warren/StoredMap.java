package dev.warren;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A map that an engine keeps, from {@link StoredTasks#map}. It outlives its caller, and any process
 * that knows its id can read it. The REST API and the console show it as a group. Thread-safe.
 *
 * <p>Its methods block for an engine. They throw {@link WarrenException.EngineUnavailableException}
 * if none answers for the publish timeout, and {@link WarrenException.NoSuchTaskException} if the
 * store does not have the map.
 *
 * <ul>
 *   <li>{@code map} blocks until all items are stored, and none runs before. The store drops a map
 *       whose caller sends nothing for an hour.
 *   <li>It cannot join a transaction. Inside one, call {@code atOnce().map(…)}, or enqueue a task
 *       that makes the map.
 *   <li>Each item, or each chunk, counts towards {@code warren.producer.max-tasks}. The call cannot
 *       have keyword arguments, {@code onFailure} or {@code debounce}.
 *   <li>In a strict order, a failed item stops those behind it until you retry or skip its task.
 *       The retry runs in its place, and its result becomes the item's. {@code retryFailed()}
 *       leaves such an item out. A reader that has passed the item keeps its failure.
 *   <li>An idempotency key holds as long as the store keeps its map. A later call with that key
 *       must have the same arguments, key and headers, and the same items if they are a {@code
 *       Collection}. Any other {@code Iterable} is not read again, so pass {@code list::iterator}
 *       if the items may have changed.
 *   <li>The map of {@code retryFailed()} has its own id, and counts its items from 0. It needs a
 *       map that has finished.
 *   <li>Readers ask the engine again and again, at most half a second apart. {@code StoredMap.end}
 *       looks after a twentieth of the time that it has waited: from 0.2 to 30 s. In the test kit,
 *       advance the clock for it.
 *   <li>Whoever knows the id of a map may read, cancel and retry it.
 *   <li>If a durable task stores a map under its step's idempotency key, the map is its own. A
 *       cancel of that task cancels the map, and so does a failure while it waits for the map.
 * </ul>
 *
 * <p>With chunks:
 *
 * <ul>
 *   <li>A chunk has the size that you choose, up to 1,000 items. Use none under a limit, in order,
 *       or for a durable task.
 *   <li>While an item waits for its retry, the items behind it in its chunk wait too. {@code
 *       attempt()} is the chunk's.
 *   <li>A chunk keeps its finished items, also at a cancellation or a shutdown.
 *   <li>A batched task runs in batches within the chunk. An item keeps its outcome behind a failed
 *       one. After a batch's {@code RetryLater} or {@code Snooze}, its items run again together.
 * </ul>
 *
 * @param <R> the results' type
 */
@NullMarked
public interface StoredMap<R> {

  /** The keyword argument of the workflow that waits for a map. */
  String AWAITED = "map_id";

  /**
   * How far a map is.
   *
   * @param done the items that will not change any more
   * @param failed those of them that have failed, expired or were cancelled
   */
  record Status(long items, long done, long failed, boolean isFinished) {
    /** Counts the items that are done. */
    public Progress progress() {
      return new Progress(done, items);
    }
  }

  /**
   * Returns a call that ends when all items of a map have ended, and takes no slot meanwhile. A
   * durable task awaits it as one step: {@code context.apply("embed", StoredMap.end(id))}.
   * Cancelling it leaves the map as it is. A durable task that is cancelled, or that fails while it
   * waits, cancels the map, if the map has the idempotency key of one of its steps.
   *
   * @throws IllegalArgumentException if this is no {@link #id}, but an idempotency key, for example
   */
  static TaskCall<Status> end(String id) {
    if (!TaskId.isUuid(id)) {
      throw new IllegalArgumentException("end takes the UUID that StoredMap.id() returns");
    }
    return TaskRef.of(Workflows.TASK, Status.class)
        .with(new Workflows.Stage(List.of(), true, false))
        .kwarg(AWAITED, id);
  }

  /** The id, for {@link StoredTasks#findMap}. */
  String id();

  /** Returns how far the map is now. */
  Status status();

  /** Waits until all items have ended, at most for a time, and returns how far the map is then. */
  Status await(Duration timeout) throws InterruptedException;

  /** As {@link #results(long)}, from the first item. */
  default ResultStream<R> results() {
    return results(0);
  }

  /**
   * Returns the results in the order of the items, each as soon as it and all before it are there.
   * An item that has failed throws {@link WarrenException.TaskFailedException}, one that was
   * cancelled or has expired {@link WarrenException.TaskRevokedException}, and the stream goes on
   * with the next. Closing the stream leaves the map as it is.
   *
   * @param from the index of the first item
   */
  ResultStream<R> results(long from);

  /**
   * Cancels the items that have not ended. Those that run are interrupted.
   *
   * @return false if the map had finished before
   */
  boolean cancel();

  /**
   * Stores a new map of the items that have no result, in their order. A second call returns the
   * same map.
   *
   * @throws WarrenException.TaskRefusedException if this map has not finished, or the store has
   *     removed its items to save space
   */
  StoredMap<R> retryFailed();
}
