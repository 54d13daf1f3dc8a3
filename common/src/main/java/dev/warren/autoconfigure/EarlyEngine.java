package dev.warren.autoconfigure;

/**
 * The engine of an application. In one process no broker keeps a task until the engine starts, so a
 * bean that enqueues while it is initialized starts the engine. Internal.
 */
public interface EarlyEngine {
  /** Starts the engine, unless it runs. */
  void start();
}
