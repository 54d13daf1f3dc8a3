package dev.warren.worker.job;

import dev.warren.wire.codec.WireMessage;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A task that a worker answers for: a delivery, a claim, or an entry of a queue in memory. */
public interface HeldTask {

  String queue();

  /** Returns null if the task's message has no id. */
  @Nullable String taskId();

  /** Returns the task as Celery's monitors know it. */
  WireMessage message();

  boolean isRedelivered();

  /** Returns whether this worker can still settle the task. */
  boolean isOpen();

  /** Returns whether a message of the task is on its way to a worker once this one is settled. */
  boolean comesAgain();

  /** Completes when the task is settled. */
  CompletableFuture<Void> done();

  /** Ends the task without an outcome, which counts as a lost attempt. */
  void abandon();
}
