package dev.warren.engine.runtime;

import org.springframework.context.SmartLifecycle;

/** Refuses new tasks at shutdown, before the web server waits for open requests. */
final class DrainLifecycle implements SmartLifecycle {

  private final Runnable drain;
  private volatile boolean running;

  DrainLifecycle(Runnable drain) {
    this.drain = drain;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    drain.run();
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
