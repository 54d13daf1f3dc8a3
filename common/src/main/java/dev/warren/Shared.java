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
