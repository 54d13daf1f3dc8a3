package dev.warren.worker.autoconfigure;

import dev.warren.worker.runtime.WorkerRuntime;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps a worker from taking tasks while Spring pauses its context, as it does with a cached test
 * context. Spring pauses a bean by stopping it, which is final for {@link WorkerLifecycle}.
 */
@NullMarked
final class ContextPause implements SmartLifecycle {

  private final WorkerRuntime runtime;
  private volatile boolean isRunning; // written by the thread that starts or stops the context

  ContextPause(WorkerRuntime runtime) {
    this.runtime = runtime;
  }

  @Override
  public void start() {
    runtime.resume();
    isRunning = true;
  }

  @Override
  public void stop() {
    isRunning = false;
    runtime.pause();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  /** Comes after the worker's own stop, so that a shutdown finds nothing to pause. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 1536;
  }
}
