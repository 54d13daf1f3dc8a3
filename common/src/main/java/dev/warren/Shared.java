package dev.warren;

import org.jspecify.annotations.NullMarked;

/**
 * A reference that travels in place of a large value, such as a model or a table. Each worker
 * process fetches and decodes the value once. Thread-safe.
 *
 * <pre>{@code
 * try (Shared<Table> table = pool.share(prices)) {
 *   pool.starmap(PRICE, orders.stream().map(order -> List.of(table, order)).toList());
 * }
 *
 * @Task("order.price")
 * public long price(Table table, Order order) { ... }
 * }</pre>
 *
 * <p>A task declares a parameter of the value's type. In an interface or inside another argument,
 * declare a {@code Shared} instead. All tasks of a process get the same object, and must not change
 * it.
 *
 * <ul>
 *   <li>A shared value is always a blob, and passes the codecs. {@code close()} deletes it at once,
 *       unless this process has passed it to a stored call. Otherwise it stays for {@code
 *       warren.payloads.blobs.keep} (7 days), and as long as a stored task or a schedule has it.
 *   <li>In one process without a blob store, it is a temporary file that ends with the JVM. So a
 *       stored call with such a value is refused.
 *   <li>A worker process keeps the 32 values that it has used last, up to an eighth of its heap as
 *       JSON.
 *   <li>In a batch, a {@code List} has the calls' arguments. Take a shared list as a {@code
 *       Shared<List<…>>}.
 *   <li>A worker fetches the value before the task begins, also for a {@code Shared} parameter.
 *       While the blob store is away, the task waits in its queue. A worker tries again every 5 s,
 *       which can occupy its slots for some seconds.
 *   <li>A task whose value is gone fails as {@code PayloadNotDecodable}. If it declares a {@code
 *       Shared} parameter, {@code get()} throws instead.
 *   <li>Celery's workers cannot read a reference.
 * </ul>
 *
 * @param <T> the value's type
 */
@NullMarked
public interface Shared<T> extends AutoCloseable {

  /**
   * Returns the value. A worker has fetched it before the task began.
   *
   * @throws WarrenException.EncodingException if the value is gone, or does not fit the type
   */
  T get();

  /**
   * Deletes the value from the blob store, so direct tasks that still need it may fail. A value
   * that this process has passed to a stored call stays, and expires once no stored task has it. In
   * a task, this has no effect.
   */
  @Override
  void close();
}
