package dev.warren;

import dev.warren.WarrenException.QueueClosedException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A first-in, first-out queue on the broker, shared by any number of processes on any number of
 * machines. The equivalent of Python's {@code multiprocessing.Queue}. This object is one process's
 * handle of the queue. The items outlive the handle, its process and a restart of the broker, until
 * somebody calls {@link #delete} or {@link QueueSettings#expiry} has passed.
 *
 * <p>Without RabbitMQ, the queue is in the memory of one process, which shares it with its
 * children.
 *
 * <p><b>As an argument.</b> A queue travels by its name and settings. A task that declares a {@code
 * BoundedQueue<T>} gets a handle of its own, which it need not close. Celery's workers cannot read
 * such an argument.
 *
 * <p><b>Bound.</b> The bound counts waiting items. Taking an item frees its place at once, and no
 * handle prefetches items for its callers. On a classic queue, the default, the bound is exact. A
 * quorum queue accepts a few items more, and once full it may reject items until it has partly
 * drained.
 *
 * <p><b>Items.</b> Items travel as JSON, which Jackson binds to {@code T}; {@code null} is an
 * ordinary item. Consumers take the items of one putting thread in the order in which it put them.
 *
 * <p><b>At least once.</b> A put returns when the broker has stored the item. If the connection
 * breaks before that, the item is put again, and the queue may then hold it twice. An item that was
 * just taken when the connection broke may also come again. No item is lost.
 *
 * <p><b>Timeouts.</b> A timeout of zero or less means: do not wait, as in Python. The timeout
 * covers waiting for room or for an item. If the broker is unavailable, a call also waits for the
 * broker, for up to {@link WarrenSettings#publishTimeout}. Only {@link #take()} waits without any
 * limit.
 *
 * <p>Waiting puts and takes survive a lost connection, a restart of the broker and the deletion of
 * the queue, which Warren then declares again.
 *
 * <p><b>Threads.</b> Thread-safe. Each handle has its own thread: create one handle per queue and
 * close it. After {@link #close}, all other methods throw {@link QueueClosedException}. Methods
 * that do not declare {@link InterruptedException} ignore an interrupt and keep the thread's
 * interrupt flag.
 *
 * @param <T> the items' type
 */
public interface BoundedQueue<T> extends AutoCloseable {

  /** Returns the queue's name on the broker. */
  String name();

  /**
   * Adds an item. While the queue is full, waits for room without a time limit. Waiting puts are
   * not served in the order of their arrival.
   *
   * @throws WarrenException.EncodingException if the item cannot be written as JSON or is larger
   *     than {@link WarrenSettings#maxMessageBytes}; nothing was sent
   * @throws WarrenException.BrokerUnavailableException if the broker was unavailable for too long;
   *     the item is not in the queue
   * @throws WarrenException.OutcomeUnknownException if the publisher confirm was lost and the
   *     broker did not answer again in time; the item may be in the queue
   * @throws WarrenException.NoSuchQueueException if the queue was deleted and cannot be declared
   *     again; the item is not in the queue
   * @throws InterruptedException if interrupted. If the call was waiting for room, the item is not
   *     in the queue. If it was waiting for the publisher confirm, the item may be in the queue
   */
  void put(@Nullable T item) throws InterruptedException;

  /**
   * Adds an item. While the queue is full, waits for room up to a timeout. Otherwise like {@link
   * #put(Object)}.
   *
   * @param timeout longest wait for room; zero or less does not wait
   * @throws WarrenException.QueueFullException if there was no room in time; the item is not in the
   *     queue
   * @see #put(Object) for the other exceptions
   */
  void put(@Nullable T item, Duration timeout) throws InterruptedException;

  /**
   * Adds an item if there is room now.
   *
   * @return whether the item was added; false if the queue is full
   * @see #put(Object) for the exceptions
   */
  boolean offer(@Nullable T item);

  /**
   * Adds items in their order, and waits for room without a time limit. On a queue of RabbitMQ
   * without a bound, this is many times faster than a put for each.
   *
   * @see #put(Object) for the exceptions; the items before the one at fault are in the queue
   */
  void putAll(Iterable<? extends @Nullable T> items) throws InterruptedException;

  /**
   * Moves the waiting items into a collection, the oldest first, and waits for no others. On
   * RabbitMQ this is many times faster than a take for each, unless the queue is joinable.
   *
   * @return how many items were moved
   * @see #poll() for the exceptions; the items before the one at fault are in the collection
   */
  int drainTo(Collection<? super T> target, int maxItems);

  /** Like {@link #drainTo(Collection, int)}, for all waiting items. */
  default int drainTo(Collection<? super T> target) {
    return drainTo(target, size());
  }

  /**
   * Removes and returns the oldest item. While the queue is empty, waits without a time limit.
   *
   * @throws WarrenException.EncodingException if the next message is not a {@code T}. The message
   *     moves to {@code <name>.dead}, with the reason in its headers, and the next call gets the
   *     next item
   * @throws WarrenException.AccessRefusedException if the broker does not allow this user to read
   *     the queue
   */
  @Nullable T take() throws InterruptedException;

  /**
   * Removes and returns the oldest item. While the queue is empty, waits up to a timeout.
   *
   * @param timeout longest wait; zero or less does not wait
   * @throws TimeoutException if the queue stayed empty
   * @throws WarrenException.BrokerUnavailableException if the broker did not answer
   * @see #take() for the other exceptions
   */
  @Nullable T take(Duration timeout) throws InterruptedException, TimeoutException;

  /**
   * Removes and returns the oldest item if there is one now.
   *
   * @return null if the queue is empty or the item is null; {@link #take(Duration)} distinguishes
   *     the two cases
   * @throws WarrenException.BrokerUnavailableException if the broker did not answer
   * @see #take() for the other exceptions
   */
  @Nullable T poll();

  /**
   * Removes and returns the oldest item. While the queue is empty, waits up to a timeout.
   *
   * @param timeout longest wait; zero or less does not wait
   * @return null if the queue stayed empty or the item is null
   * @see #poll() for the exceptions
   */
  @Nullable T poll(Duration timeout) throws InterruptedException;

  /**
   * Returns how many items wait now: the items of all puts that have returned, minus the taken
   * ones.
   *
   * @throws WarrenException.BrokerUnavailableException if the broker did not answer
   */
  int size();

  /** Returns whether no item waits. Blocks and fails like {@link #size}. */
  default boolean isEmpty() {
    return size() == 0;
  }

  /**
   * Returns whether the queue has reached its bound; always false if unbounded. Blocks and fails
   * like {@link #size}.
   */
  default boolean isFull() {
    return remainingCapacity() == 0;
  }

  /**
   * Returns how many more items fit; {@link Integer#MAX_VALUE} if the queue is unbounded. Blocks
   * and fails like {@link #size}.
   */
  int remainingCapacity();

  /**
   * Returns a view of this queue for code that needs a {@link BlockingQueue}.
   *
   * <p>The view supports the methods that add or remove at the ends: {@code add, offer, put,
   * remove(), poll, take, drainTo, clear, size, isEmpty, remainingCapacity}. As that contract
   * demands, the view rejects null with a {@link NullPointerException}. A null item that was put
   * without the view looks like an empty queue.
   *
   * <p>Methods that inspect items or remove them from the middle throw {@link
   * UnsupportedOperationException}, because a broker cannot do this: {@code peek, element,
   * iterator, stream, contains, remove(Object), removeAll, removeIf, retainAll, toArray}.
   *
   * <p>A {@code BlockingQueue} has no {@code close} method: close this handle instead.
   */
  default BlockingQueue<T> asBlockingQueue() {
    return new BlockingQueueView<>(this);
  }

  /**
   * Deletes the queue with all its items, for all processes, and closes this handle. If another
   * handle is still open, it declares the queue again, empty.
   *
   * @throws WarrenException.BrokerUnavailableException if the broker did not answer; the queue may
   *     still exist
   */
  void delete();

  /**
   * Closes this handle; the items stay in the queue. Calls that wait for room or for an item fail
   * at once with {@link QueueClosedException}. If a put has already sent its item, the put ends
   * with the broker's answer. Blocks for a few seconds at most. Closing twice has no effect.
   */
  @Override
  void close();
}
