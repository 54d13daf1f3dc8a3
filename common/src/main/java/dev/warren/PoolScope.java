package dev.warren;

/**
 * A pool for the length of a block. The end of the block terminates the pool, as in Python's {@code
 * with} statement.
 *
 * <pre>{@code
 * try (PoolScope scope = warren.pool(4, MyTasks.class).scope()) {
 *   counts = scope.pool().map(WORD_COUNT, texts);
 * }
 * }</pre>
 *
 * A pool itself is not a resource, because {@link WorkerPool#close()} lets submitted tasks finish,
 * as in Python.
 *
 * @param pool the pool
 */
public record PoolScope(WorkerPool pool) implements AutoCloseable {

  /** Calls {@link WorkerPool#terminate()}. */
  @Override
  public void close() {
    pool.terminate();
  }
}
