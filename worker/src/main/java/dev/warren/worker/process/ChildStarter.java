package dev.warren.worker.process;

import dev.warren.concurrent.Threads;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * Starts children in the background, and kills a child that is not ready in time. Thread-safe.
 *
 * @param launcher starts a child
 * @param timeout how long a child may take to become ready
 * @param timer starts and kills the children
 */
record ChildStarter(Callable<Child> launcher, Duration timeout, ScheduledExecutorService timer) {

  /**
   * Starts a child after a pause. Calls one of the callbacks on another thread, unless the timer is
   * shut down. Never blocks.
   */
  void startIn(long millis, Consumer<Child> onReady, Consumer<ChildStartException> onFailure) {
    Threads.later(timer, millis, () -> start(onReady, onFailure));
  }

  private void start(Consumer<Child> onReady, Consumer<ChildStartException> onFailure) {
    Child child;
    try {
      child = launcher.call();
    } catch (Exception e) {
      onFailure.accept(new ChildStartException("a child could not be started: " + e.getMessage()));
      return;
    }
    Threads.later(
        timer,
        timeout.toMillis(),
        () -> {
          if (!child.ready().isDone()) {
            child.kill("it did not take tasks within " + timeout);
          }
        });
    child
        .ready()
        .whenComplete((ready, failure) -> {
          if (failure == null) {
            onReady.accept(child);
          } else {
            onFailure.accept((ChildStartException) failure);
          }
        });
  }
}
