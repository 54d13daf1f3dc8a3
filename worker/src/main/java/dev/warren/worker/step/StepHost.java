package dev.warren.worker.step;

import dev.warren.Progress;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.TaskContext;
import org.jspecify.annotations.Nullable;

/** A running task, as its steps see it. Its implementation describes each method. */
public interface StepHost extends TaskContext {

  TaskMessage message();

  TaskOutput output();

  @Nullable Progress latestProgress();

  boolean isGivenUp();

  boolean isStopped();

  boolean isOnlyCancelled();

  boolean isAskedToEnd();

  void requireCounting(boolean isLastCommit) throws InterruptedException;

  void requireNotStopped() throws InterruptedException;
}
