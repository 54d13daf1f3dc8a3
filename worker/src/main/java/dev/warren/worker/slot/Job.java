package dev.warren.worker.slot;

import dev.warren.wire.TaskMessage;
import java.time.Duration;

/**
 * A task as a source hands it to a slot: a delivery from RabbitMQ, or an entry of a queue in
 * memory. {@link JobRunner} calls exactly one of the methods after {@link #task}.
 */
public interface Job {
  TaskMessage task();

  /** Runs the task through {@link JobRunner#attempt}, and settles it. It has its slots now. */
  void begin();

  /** Brings the task again after a wait, because the limits of its name are reached. */
  void defer(Duration wait);

  /** Brings the task again, because this worker stops. */
  void giveBack();

  /** Settles a task that the worker has failed to handle, by a fault of its own. */
  void failed(Throwable fault);
}
