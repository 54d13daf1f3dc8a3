package dev.warren.it.campaign;

import java.util.Map;
import org.junit.jupiter.api.function.Executable;

/** The tasks of one feature, with their own queue, workers and checker. */
public interface Workload extends AutoCloseable {
  /** Starts its workers. */
  void start() throws Exception;

  /** The faults that need its workers or its tasks, by name. */
  Map<String, Executable> faults();

  /** Returns while some of its tasks are under way. The fault may be another workload's. */
  void beforeFault(String name) throws Exception;

  /** Lets the tasks go on that have waited through the fault. */
  default void afterFault() {}

  /** Whether a long form has asked for more tasks than it has had. */
  default boolean wantsMore() {
    return false;
  }

  /** Lets its tasks end, and judges them. */
  void check() throws Exception;

  @Override
  void close();
}
