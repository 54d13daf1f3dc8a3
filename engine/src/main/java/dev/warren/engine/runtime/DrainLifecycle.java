package dev.warren.engine.runtime;

import dev.warren.engine.submit.StoredSubmissions;
import org.springframework.context.SmartLifecycle;

/** Refuses new tasks at shutdown, before the web server waits for open requests. */
final class DrainLifecycle implements SmartLifecycle {

  private final StoredSubmissions submissions;
  private volatile boolean running;

  DrainLifecycle(StoredSubmissions submissions) {
    this.submissions = submissions;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    submissions.drain();
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
