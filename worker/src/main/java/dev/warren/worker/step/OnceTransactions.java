package dev.warren.worker.step;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** The transactions of tasks with {@code once}. The module warren-jdbc provides them. */
public interface OnceTransactions {
  /**
   * The transactions of one task.
   *
   * @param type the class of the task's bean
   * @throws dev.warren.WarrenException.ConfigurationException if the method cannot run in them
   */
  OfTask of(String name, Class<?> type, Method method);

  /**
   * Deletes the markers with these ids, and their results. The result of a negative item lists
   * further ids, separated by commas. Their markers go too.
   *
   * @throws OnceDeferredException if the database is away
   */
  void forget(List<String> ids) throws SQLException;

  /** Runs one task. Thread-safe. */
  interface OfTask {
    /**
     * Runs the method in a transaction that also stores its result, unless one has committed for
     * this id and item. May run the method again after a rollback.
     *
     * @param item the place of an item in its chunk; 0 for a single task
     * @param isStale whether a committed result is that of an earlier task with this id
     * @return the result that was committed
     * @throws OnceDeferredException if the database is away, or another run holds the marker
     */
    byte[] run(String id, int item, Callable<byte[]> method, Predicate<byte[]> isStale)
        throws Exception;
  }
}
