package dev.warren.worker.job;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.GiveBack;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A job that no broker holds beside this worker. It ends once. Thread-safe. */
public abstract class OwnedJob implements Job, HeldTask {

  protected final JobLifecycle lifecycle;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  protected OwnedJob(JobLifecycle lifecycle) {
    this.lifecycle = lifecycle;
  }

  /**
   * Returns whether the caller is the first to end this job. It must then complete {@link #done}.
   */
  protected final boolean takeEnd() {
    return hasEnded.compareAndSet(false, true);
  }

  protected final WireFormat wire() {
    return lifecycle.slots().registry().wire();
  }

  @Override
  public final void defer(TaskMessage task, Duration wait) {
    giveBack(GiveBack.after(wait));
  }

  @Override
  public final void abandon() {
    giveBack(GiveBack.lost("it has ended its worker"));
  }

  @Override
  public final HeldTask held() {
    return this;
  }

  @Override
  public final String taskId() {
    return task().id();
  }

  @Override
  public final WireMessage message() {
    return wire().ofAnySize().writeAttempt(task());
  }

  @Override
  public final boolean isRedelivered() {
    return task().lostAttempts() > 0;
  }

  @Override
  public final boolean isOpen() {
    return !hasEnded.get();
  }

  @Override
  public final boolean comesAgain() {
    return false;
  }

  @Override
  public final CompletableFuture<Void> done() {
    return done;
  }
}
