package dev.warren.worker.slot;

import dev.warren.concurrent.Threads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Starts the threads in which tasks run. */
final class TaskThreads {

  private TaskThreads() {}

  /**
   * Returns an executor that runs each action at once. It reuses platform threads, which are costly
   * to start. A thread inherits nothing from the caller or the task that happens to need it.
   */
  static ExecutorService create(String name, boolean isVirtual) {
    Thread.Builder kind = isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    ThreadFactory plain = kind.name(name + "-", 1).inheritInheritableThreadLocals(false).factory();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Object owner = Threads.OWNER.get();
    ThreadFactory factory =
        work ->
            plain.newThread(() -> {
              Thread.currentThread().setContextClassLoader(loader);
              if (owner != null) {
                Threads.OWNER.set(owner);
              }
              work.run();
            });
    return isVirtual
        ? Executors.newThreadPerTaskExecutor(factory)
        : Executors.newCachedThreadPool(factory);
  }
}
