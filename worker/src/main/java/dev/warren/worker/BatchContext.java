package dev.warren.worker;

import java.util.List;

/**
 * The calls of the running batch. A {@link Batch} method gets it by declaring a parameter of this
 * type. Thread-safe.
 */
public interface BatchContext {

  /**
   * The id, attempt and headers of each call, in the order of the method's lists. The items of a
   * map share the context of their chunk.
   */
  List<TaskContext> calls();

  /**
   * Fails one call, as if a task of its own had thrown this. The method goes on with the others,
   * and its result for this call is ignored.
   *
   * @throws IndexOutOfBoundsException if the batch has no such call
   */
  void fail(int index, Exception cause);
}
