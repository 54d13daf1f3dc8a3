package dev.warren.engine.result;

/**
 * Receives changes from a {@link Watch}. Its methods must not block.
 *
 * @param <V> the watched values
 */
public interface WatchListener<V> {
  /**
   * The value has changed.
   *
   * @param isLast whether the value is finished, so that no call follows
   */
  void onChange(V value, boolean isLast);

  /** No change follows: the timeout elapsed, the value was deleted, or the producer stops. */
  void onEnd();
}
