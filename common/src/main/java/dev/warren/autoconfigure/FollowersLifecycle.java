package dev.warren.autoconfigure;

import dev.warren.client.LocalWarren;
import dev.warren.client.WarrenClient;
import dev.warren.client.stored.Intake;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Ends watches and the readers of streams before the web server's drain, except those of running
 * tasks. They serve requests that may last for days, so the server would wait for as long as it
 * may. In one process, no other instance runs tasks meanwhile.
 */
final class FollowersLifecycle implements SmartLifecycle {
  private final ConfigurableListableBeanFactory beans;
  private volatile boolean isRunning;

  FollowersLifecycle(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void start() {
    isRunning = true;
  }

  @Override
  public void stop() {
    isRunning = false;
    if (beans.getSingleton("warren") instanceof WarrenClient warren
        && !(warren instanceof LocalWarren)) { // it is lazy
      Intake.of(warren.stored()).endFollowers();
    }
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  /** The graceful shutdown of a web server has 1024 less than the default. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 512;
  }
}
