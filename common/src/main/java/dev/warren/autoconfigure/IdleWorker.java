package dev.warren.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;

/**
 * Lets an application start that has the worker but no task, such as the test of one of its
 * modules. A part of Warren that cannot start there stays off. Each application with a worker has
 * this bean. Internal and thread-safe.
 */
@NullMarked
public final class IdleWorker {

  private static final Logger log = LoggerFactory.getLogger(IdleWorker.class);

  private final BooleanSupplier hasTasks;
  private volatile @Nullable ConfigurationException tolerated; // written by the starting thread

  /**
   * @param hasTasks may miss the tasks of beans that do not exist yet
   */
  public IdleWorker(BooleanSupplier hasTasks) {
    this.hasTasks = hasTasks;
  }

  /** Returns whether the application has a worker that has shown no task so far. */
  public static boolean isIn(BeanFactory beans) {
    IdleWorker worker = beans.getBeanProvider(IdleWorker.class).getIfUnique();
    return worker != null && !worker.hasTasks.getAsBoolean();
  }

  /** Logs why a part stays off if the worker is idle, and throws the failure otherwise. */
  public static void tolerate(BeanFactory beans, String part, ConfigurationException failure) {
    if (!isIn(beans)) {
      throw failure;
    }
    beans.getBean(IdleWorker.class).tolerated = failure;
    log.warn(
        "Warren's {} stays off. Once the application has a task, this stops its start: {}",
        part,
        failure.getMessage());
  }

  /** Throws a tolerated failure. The worker calls this if it has tasks after all. */
  public void rethrow() {
    ConfigurationException failure = tolerated;
    if (failure != null) {
      throw failure;
    }
  }
}
