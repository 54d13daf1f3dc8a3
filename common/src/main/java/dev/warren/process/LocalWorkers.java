package dev.warren.process;

import dev.warren.ProcessPoolSettings;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.util.List;

/** Starts workers on a broker in this process. The module {@code warren-worker} implements it. */
public interface LocalWorkers {

  /**
   * A pool that owns its processes.
   *
   * @param broker the client's connections to the broker in this process
   * @param orders what a process with Spring would be started with
   * @param isInSpring whether the client belongs to a Spring application
   */
  record Pool(
      Broker broker,
      WireFormat wire,
      String queue,
      ProcessPoolSettings settings,
      ProcessOrders orders,
      boolean isInSpring) {}

  /**
   * Returns the implementation.
   *
   * @throws ConfigurationException if the worker is not on the class path
   */
  static LocalWorkers load() {
    try {
      return Class.forName("dev.warren.worker.local.WorkersOfThisProcess")
          .asSubclass(LocalWorkers.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new ConfigurationException(
          "tasks in this process need the worker on the class path: add the dependency dev.warren:warren-worker",
          e);
    }
  }

  /** Runs the tasks of these objects until the Warren is closed. */
  void start(Warren local, List<Object> tasks);

  /**
   * Prepares a worker whose children are the pool's processes.
   *
   * @throws ConfigurationException if a task class is wrong
   */
  OwnProcesses prepare(Pool pool, WorkerProcessPool.Listener listener);
}
