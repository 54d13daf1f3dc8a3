package dev.warren.process;

import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.Warren;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenSettings;
import dev.warren.queue.ItemPort;
import dev.warren.queue.MemoryQueues;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The task queues in the memory of this process, with their workers. The module {@code
 * warren-worker} implements it. Thread-safe.
 */
public interface LocalWorkers extends TaskPorts {

  /** The system property with the socket through which a child reaches its parent. */
  String PARENT = "dev.warren.parent";

  /** Returns the largest value between a process and its children: 64 MiB, unless one is set. */
  static int maxBytes(int maxMessageBytes) {
    return maxMessageBytes == WarrenSettings.defaults().maxMessageBytes()
        ? 64 << 20
        : maxMessageBytes;
  }

  /** Returns a format with the limit of {@link #maxBytes}. */
  static WireFormat format(WireFormat wire) {
    return wire.limitedTo(maxBytes(wire.maxMessageBytes()));
  }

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
      boolean isInSpring,
      Host host) {}

  /** What an application adds to its queues in memory. {@code Warren.local()} has the defaults. */
  interface Host {
    default Clock clock() {
      return Clock.systemUTC();
    }

    /** Runs an action when so much time has passed on the {@link #clock}. */
    default Future<?> after(Duration wait, Runnable action, ScheduledExecutorService timer) {
      return timer.schedule(action, TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
    }

    /** Throws {@link NoSuchQueueException} unless a task may create this queue. */
    default void requireQueue(String queue) {}

    /** Keeps a task that has failed for good, and returns whether it has. */
    default boolean keepDeadLetter(String queue, Supplier<WireMessage> letter) {
      return false;
    }

    /** Returns the engine that keeps limits; null if none runs. */
    default @Nullable LocalEngine engine() {
      return null;
    }
  }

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

  QueueStatus status(String queue);

  /** Puts a task into a queue ahead of new ones, past the bound. */
  void requeue(String queue, TaskMessage task, int bytes);

  /** Gives a reply to the caller that has this address. */
  void reply(String address, ReplyMessage reply);

  /** Returns the objects on which the workers of a queue run a task. */
  List<Object> receivers(String queue, String task);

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
