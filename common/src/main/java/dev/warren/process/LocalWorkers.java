package dev.warren.process;

import dev.warren.ProcessPoolSettings;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.queue.ItemPort;
import dev.warren.queue.MemoryQueues;
import dev.warren.wire.WireFormat;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The task queues in the memory of this process, with their workers. The module {@code
 * warren-worker} implements it. Thread-safe.
 */
public interface LocalWorkers extends TaskPorts {
  /**
   * What a client gives its workers.
   *
   * @param items the queues that child processes open
   * @param elsewhere takes the tasks for all queues but those of pools; null if they stay here
   * @param isInSpring whether the client belongs to a Spring application
   */
  record Client(
      WarrenSettings settings,
      WireFormat wire,
      Supplier<MemoryQueues> items,
      @Nullable TaskPorts elsewhere,
      boolean isInSpring) {}

  /** The way from a child process to the tasks and the queues of its parent. */
  interface Parent extends TaskPorts, ItemPort {}

  /** Creates the implementations. */
  interface Factory {
    LocalWorkers create(Client client);

    /** Runs the tasks of these objects in threads. */
    void start(Warren local, List<Object> tasks);

    /** Returns the way to the parent of this process; null if it has none that serves it. */
    @Nullable Parent parent(WireFormat wire);
  }

  /**
   * Returns the factory.
   *
   * @throws ConfigurationException if the worker is not on the class path
   */
  static Factory load() {
    try {
      return Class.forName("dev.warren.worker.plain.LocalWorkersFactory")
          .asSubclass(Factory.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new ConfigurationException(
          "tasks in this process need the worker on the class path: add the dependency dev.warren:warren-worker",
          e);
    }
  }

  /**
   * Prepares a worker whose children are the processes of a pool.
   *
   * @param orders what a process with Spring is started with
   * @throws ConfigurationException if a task class is wrong
   */
  OwnProcesses prepare(
      String queue,
      ProcessPoolSettings settings,
      ProcessOrders orders,
      WorkerProcessPool.Listener listener);

  /** Returns the path of the socket through which children reach this process. */
  String childSocket();

  /** Returns how many tasks run now. */
  int running();

  /**
   * Returns whether a task runs or waits in a queue that has a worker, or a child's map goes on.
   */
  boolean hasWork();

  /** Fails the tasks that no worker can run, and returns their number. */
  int dropUnserved();

  /** Stops all workers at once. Blocks until their children have ended. */
  void close();
}
