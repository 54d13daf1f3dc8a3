package dev.warren.client.result;

import dev.warren.WarrenException;
import dev.warren.concurrent.TaskWaits;
import dev.warren.time.Deadline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the results of a stream for its reader, and bounds how far its input is read ahead. Any
 * thread may add results; one thread at a time reads.
 *
 * <ul>
 *   <li>S1: At most so many items as the capacity are read from the input and not yet taken, and no
 *       more than fit {@link #MAX_BYTES} at the size of the recent ones.
 *   <li>S2: The reader gets the outcome of each item once, and then the end. After {@link #abort}
 *       it gets the end at once.
 * </ul>
 */
public final class StreamResults<R> implements ItemResults {
  /** The input is woken for so large a part of the buffer, and not for each item. */
  private static final int PARTS = 16;

  private record Failure(WarrenException cause) {}

  private final String queue;
  private final boolean isOrdered;
  private final int step;
  private final Runnable whenRoom;
  private final Runnable whenArrived;

  // guarded by this
  private final Map<Long, @Nullable Object[]> arrived = new HashMap<>(); // by their first place
  private long arrivals;
  private long capacity;
  private long read;
  private volatile long taken;
  private volatile long fitting; // 0 until an item is weighed
  private long argumentBytes;
  private long resultBytes;

  private boolean isInputOver;
  private boolean isAborted;
  private @Nullable RuntimeException end;

  // Only the reader uses these.
  private @Nullable Object[] current = {};
  private int position;
  private int unreported;
  private long nextPlace;

  private volatile boolean isClosed;

  /**
   * @param capacity in items
   * @param whenRoom runs under this lock when {@link #hasRoomFor} may have changed
   * @param whenArrived runs outside this lock, after items have ended
   */
  public StreamResults(
      String queue, boolean isOrdered, long capacity, Runnable whenRoom, Runnable whenArrived) {
    this.whenArrived = whenArrived;
    this.whenRoom = whenRoom;
    this.queue = queue;
    this.isOrdered = isOrdered;
    this.capacity = capacity;
    this.step = (int) Math.max(1, Math.min(Integer.MAX_VALUE, capacity / PARTS));
  }

  // --- the input ---------------------------------------------------------------------------------

  /** Waits until so many items may be read. Returns how many may; 0 once the input is over. */
  public synchronized int awaitRoom(int items) throws InterruptedException {
    while (!isInputOver && !hasRoom(items)) {
      wait();
    }
    return isInputOver ? 0 : (int) Math.min(Integer.MAX_VALUE, room(items));
  }

  /** Returns whether the input may be read further. */
  public synchronized boolean hasRoom(int items) {
    return !isInputOver && room(items) >= items;
  }

  private long room(int atLeast) {
    return Math.min(capacity, Math.max(atLeast, fitting)) - (read - taken);
  }

  @Override
  public boolean hasRoomFor(long index) {
    return index - taken <= fitting;
  }

  @Override
  public synchronized void weighArgument(long bytes) {
    argumentBytes = Math.max(bytes, argumentBytes - argumentBytes / PARTS);
    fit();
  }

  @Override
  public synchronized void weighResult(long bytes) {
    resultBytes = Math.max(bytes, resultBytes - resultBytes / PARTS);
    fit();
  }

  private void fit() {
    long weight = Math.max(argumentBytes, resultBytes);
    long before = fitting;
    fitting = capacity == Long.MAX_VALUE ? capacity : Math.max(2, MAX_BYTES / (weight + 1));
    if (before < capacity && fitting > before) {
      notifyAll();
    }
  }

  /** Counts items that were read, and will have outcomes. Returns false if it is too late. */
  public synchronized boolean expect(int items) {
    read += isInputOver ? 0 : items;
    return !isInputOver;
  }

  /** Lets the input be read to its end, whatever the reader does. */
  public synchronized void unbound() {
    capacity = Long.MAX_VALUE;
    fitting = capacity;
    notifyAll();
    whenRoom.run();
  }

  /**
   * Ends the input. The first call decides how the stream ends.
   *
   * @param why thrown to the reader after the last result; null for a normal end
   */
  public synchronized void endInput(@Nullable RuntimeException why) {
    if (!isInputOver) {
      isInputOver = true;
      end = why;
      notifyAll();
    }
  }

  /** Returns whether the input is over, and all its items have ended. */
  public synchronized boolean isComplete() {
    return isAborted || (isInputOver && arrivals == read);
  }

  /** Returns how many of the items that were read have not ended. */
  public synchronized long unfinished() {
    return read - arrivals;
  }

  /** Ends the stream behind the results that the reader can take now. */
  public synchronized void abort(@Nullable RuntimeException why) {
    if (!isComplete()) {
      isInputOver = true;
      isAborted = true;
      end = why;
      notifyAll();
    }
  }

  /** Ends the stream for the reader, without the remaining results. */
  public synchronized void close() {
    isClosed = true;
    abort(null);
    arrived.clear();
  }

  // --- the outcomes ------------------------------------------------------------------------------

  @Override
  public void succeeded(long index, List<@Nullable Object> values) {
    synchronized (this) {
      if (!isAborted) {
        arrived.put(isOrdered ? index : arrivals, values.toArray());
        arrivals += values.size();
        notifyAll();
      }
    }
    whenArrived.run();
  }

  @Override
  public boolean isStream() {
    return true;
  }

  @Override
  public void failed(long index, WarrenException failure) {
    succeeded(index, List.of(new Failure(failure)));
  }

  // --- the reader --------------------------------------------------------------------------------

  /**
   * Waits for the next result and returns it.
   *
   * @param nanos longest wait; {@link Long#MAX_VALUE} waits without a limit
   * @throws NoSuchElementException at the end of the stream
   */
  @SuppressWarnings("unchecked") // only values that were bound to R arrive
  public @Nullable R next(long nanos) throws TimeoutException, InterruptedException {
    if (!await(nanos)) {
      throw new NoSuchElementException("the stream has ended");
    }
    if (position == current.length) {
      throw takeEnd();
    }
    Object outcome = current[position];
    current[position++] = null;
    if (++unreported >= Math.min(step, fitting / 2)) {
      reportTaken();
    }
    if (outcome instanceof Failure failure) {
      throw FutureResult.askedForHere(failure.cause);
    }
    return (R) outcome;
  }

  private synchronized RuntimeException takeEnd() {
    RuntimeException last = Objects.requireNonNull(end);
    end = null;
    return last;
  }

  private synchronized void reportTaken() {
    taken += unreported;
    unreported = 0;
    notifyAll();
    whenRoom.run();
  }

  /** Waits until there is a result or a final exception. Returns false at the end of the stream. */
  public boolean await(long nanos) throws InterruptedException, TimeoutException {
    return !isClosed && (position < current.length || awaitMore(Deadline.inNanos(nanos)));
  }

  @SuppressWarnings("try") // the wait is only closed
  private synchronized boolean awaitMore(Deadline deadline)
      throws InterruptedException, TimeoutException {
    while (!isClosed) {
      @Nullable Object[] next = arrived.remove(nextPlace);
      if (next != null) {
        current = next;
        position = 0;
        nextPlace += next.length;
        return true;
      }
      if (isComplete()) {
        return end != null;
      }
      if (deadline.hasPassed()) {
        throw new TimeoutException("no result in time; a later call may have one");
      }
      if (unreported > 0) {
        reportTaken();
      }
      try (TaskWaits.Wait waiting = TaskWaits.awaiting(() -> Set.of(queue))) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline.leftNanos());
      }
    }
    return false;
  }
}
