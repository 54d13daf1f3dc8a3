package dev.warren.worker.job;

import dev.warren.collection.BoundedMaps;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deliveries that this worker is responsible for. Thread-safe.
 *
 * <ul>
 *   <li>H1: A delivery is held from its arrival until it is settled, which is after the publisher
 *       confirm of its reply. So a client that hears that a task is no longer held already has its
 *       reply.
 *   <li>H2: A task that was released without a reply, because it was requeued or deferred, counts
 *       as held for another {@link #AFTERWARDS}. On its way to the next worker no other worker
 *       would hold it.
 *   <li>H3: Memory is bounded: by the prefetch, and by {@value #MOST_RELEASED} released tasks.
 * </ul>
 */
public final class UnsettledJobs {

  private static final Logger log = LoggerFactory.getLogger(UnsettledJobs.class);

  /** The interval at which a worker that stops checks whether its tasks have ended. */
  private static final Duration LOOK = Duration.ofMillis(100);

  private static final Duration AFTERWARDS = Duration.ofSeconds(10);
  private static final int MOST_RELEASED = 100_000;

  private final Set<HeldTask> unsettled = ConcurrentHashMap.newKeySet();

  /** When each task was released, by {@link System#nanoTime()}; guarded by itself. */
  private final Map<String, Long> released = BoundedMaps.fifo(MOST_RELEASED);

  public void add(HeldTask delivery) {
    unsettled.add(delivery);
    var _ = delivery.done().whenComplete((done, failure) -> remove(delivery));
  }

  private void remove(HeldTask delivery) {
    String id = delivery.comesAgain() ? delivery.taskId() : null;
    if (id != null) {
      released(id);
    }
    unsettled.remove(delivery);
  }

  /** Records that a task was released: its message is on its way to a worker. */
  public void released(String id) {
    synchronized (released) {
      released.remove(id); // the newest entry is dropped last
      released.put(id, System.nanoTime());
    }
  }

  /** The deliveries that are not settled yet. */
  public Set<HeldTask> unsettled() {
    return unsettled;
  }

  /**
   * Blocks until all deliveries are settled, or a timeout is over.
   *
   * @param longest the timeout for tasks to end and to be settled
   * @param confirms the timeout for publisher confirms, once no task runs any more
   * @param running returns the number of running tasks
   * @param isOverdue ends the wait before its timeout
   * @return the number of deliveries that are not settled
   */
  public int awaitSettled(
      Duration longest, Duration confirms, IntSupplier running, BooleanSupplier isOverdue)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(longest);
    boolean ended = false;
    for (HeldTask next = anyUnsettled(); next != null; next = anyUnsettled()) {
      long now = System.nanoTime();
      if (!ended && running.getAsInt() == 0) {
        ended = true;
        deadline = now + Math.min(deadline - now, TimeUnit.NANOSECONDS.convert(confirms));
      }
      if (deadline - now <= 0 || isOverdue.getAsBoolean()) {
        break;
      }
      try {
        next.done().get(Math.min(deadline - now, LOOK.toNanos()), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        log.error("failed to settle a delivery", e);
      } catch (TimeoutException e) {
        log.trace("a task is not settled yet");
      }
    }
    return (int) open().count();
  }

  private @Nullable HeldTask anyUnsettled() {
    return open().findAny().orElse(null);
  }

  /** The unsettled deliveries, without those that were settled just now and are not removed yet. */
  private Stream<HeldTask> open() {
    return unsettled.stream().filter(delivery -> !delivery.done().isDone());
  }

  /** Finds the unsettled deliveries of some tasks, by their ids. */
  public Map<String, HeldTask> find(Set<String> ids) {
    Map<String, HeldTask> found = new LinkedHashMap<>();
    for (HeldTask delivery : unsettled) {
      String id = delivery.taskId();
      if (id != null && ids.contains(id)) {
        found.put(id, delivery);
      }
    }
    return found;
  }

  /** The ids among these of tasks that are held. */
  public Set<String> heldOf(Set<String> ids) {
    Set<String> held = new LinkedHashSet<>(find(ids).keySet());
    long now = System.nanoTime();
    synchronized (released) {
      released.values().removeIf(timestamp -> now - timestamp >= AFTERWARDS.toNanos());
      released.keySet().stream().filter(ids::contains).forEach(held::add);
    }
    return held;
  }
}
