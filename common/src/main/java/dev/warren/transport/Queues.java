package dev.warren.transport;

import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.TopologyMismatchException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The task queues of an application, on RabbitMQ or in memory. Thread-safe. */
public interface Queues {

  /** Whether the queues can be used. */
  enum State {
    /** Messages can be published and are delivered. */
    UP,
    /** At least one connection is down; it is being reopened. */
    DOWN,
    /** Connected, but the broker accepts no messages: it is short of memory or disk. */
    BLOCKED
  }

  /** Never blocks. */
  State state();

  /** Throws {@link BrokerUnavailableException} if the state is DOWN. Never blocks. */
  default void requireConnected() {
    if (state() == State.DOWN) {
      throw new BrokerUnavailableException("the broker is not connected", (Throwable) null);
    }
  }

  /** Returns the task queues of the settings, and those that an engine has learned. */
  KnownQueues knownQueues();

  /** Returns the settings of a task queue, with its default bound unless it has another. */
  QueueSettings settingsInEffect(String queue);

  /**
   * Keeps a task queue declared. The first call for a queue blocks until it exists, up to 30 s,
   * unless the broker is unavailable.
   *
   * @throws TopologyMismatchException if the queue exists with other arguments
   */
  void declare(String queue);

  /**
   * Returns the current figures of a task queue. Blocks for a few calls, as do the next methods.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   * @throws NoSuchQueueException if there is no such queue
   */
  QueueStatus queueStatus(String queue);

  /** Returns whether a queue exists and can be used. */
  boolean exists(String queue);

  /** Returns whether a queue is one for tasks, as far as that can be told now. */
  boolean isTaskQueue(String queue);

  /** Returns the messages of stored tasks that a queue may have; null if it can have none. */
  @Nullable QueueCounts counts(String queue);

  /** Returns the messages and consumers of the intake; null if there is none. */
  @Nullable QueueCounts intakeCount();

  /** Returns why some queues cannot be used, by their names. Never blocks. */
  default Map<String, String> problems() {
    return Map.of();
  }
}
