package dev.warren.autoconfigure;

import dev.warren.wire.step.RehearsalSource;
import org.jspecify.annotations.Nullable;

/**
 * The engine of an application. In one process no broker keeps a task until the engine starts, so a
 * bean that enqueues while it is initialized starts the engine. Internal.
 */
public interface EarlyEngine {
  /** Starts the engine, unless it runs. */
  void start();

  /**
   * Opens the store for reading, without the engine. Returns null unless the application only
   * rehearses.
   */
  @Nullable RehearsalSource openForRehearsal();
}
