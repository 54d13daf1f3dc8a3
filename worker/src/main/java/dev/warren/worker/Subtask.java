package dev.warren.worker;

import dev.warren.TaskId;

/** A child of a durable task, from {@link Steps#start}. Valid until the run ends. Thread-safe. */
public interface Subtask<R> {
  /** The name of its step. */
  String name();

  /** The id of its stored task. */
  TaskId<R> id();

  /**
   * Waits for its end without a slot, and returns its result.
   *
   * @throws WarrenException.TaskFailedException if it has failed, with the type of its exception
   * @throws WarrenException.TaskRevokedException if it was cancelled, or has expired
   * @throws WarrenException.TaskRefusedException if the engine has refused the call
   */
  R get();
}
