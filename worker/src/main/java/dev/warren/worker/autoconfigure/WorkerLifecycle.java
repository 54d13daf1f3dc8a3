package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.IdleWorker;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.process.Signals;
import dev.warren.worker.runtime.WorkerRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Starts the worker when the application is complete. When the application closes, drains the web
 * server, whose requests may wait for tasks, and then the worker. Both end before Spring stops any
 * bean that a task may need.
 */
final class WorkerLifecycle
    implements SmartLifecycle, BeanFactoryAware, ApplicationListener<ContextClosedEvent>, Ordered {
  private static final String WEB_SHUTDOWN = "webServerGracefulShutdown";

  private final WorkerRuntime runtime;
  private final TaskBeans tasks;
  private final IdleWorker idle;
  private final Runnable preparation;
  private final @Nullable ReadyFile readyFile;
  private volatile boolean running;
  private @Nullable BeanFactory beans;

  /**
   * @param preparation runs once the tasks are registered, and before the first one begins
   */
  WorkerLifecycle(
      WorkerRuntime runtime,
      TaskBeans tasks,
      IdleWorker idle,
      Runnable preparation,
      @Nullable Path readyFile) {

    this.runtime = runtime;
    this.tasks = tasks;
    this.idle = idle;
    this.preparation = preparation;
    this.readyFile =
        readyFile == null
            ? null
            : new ReadyFile(readyFile, () -> runtime.health().reasonNotReady() == null);
  }

  @Override
  public void start() {
    tasks.register();
    boolean hasTasks = runtime.registry().expectsTasks();
    if (hasTasks) {
      idle.rethrow();
      // By default a JVM ends with 143 after SIGTERM, which supervisors take for a crash.
      Signals.on("TERM", () -> new Thread(() -> System.exit(0), "warren-sigterm").start());
    } else if (Boolean.getBoolean(ProcessOrders.STARTING)) { // the process has no other purpose
      throw new ConfigurationException(
          "this worker knows no task: annotate a public method of the pool's classes with @Task(\"name\")",
          null);
    }
    preparation.run();
    if (hasTasks) {
      runtime.start();
    } else {
      runtime.idle();
    }
    if (readyFile != null) {
      readyFile.start();
    }
    running = true;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // The events of child contexts arrive here, too.
    if (running && event.getApplicationContext().getAutowireCapableBeanFactory().equals(beans)) {
      runtime.expectStop();
      drainWebServer(event.getApplicationContext());
      stop();
    }
  }

  private static void drainWebServer(ApplicationContext application) {
    if (application.containsLocalBean(WEB_SHUTDOWN)
        && application.getBean(WEB_SHUTDOWN) instanceof SmartLifecycle web
        && web.isRunning()) {
      Duration timeout =
          Binder.get(application.getEnvironment())
              .bindOrCreate("spring.lifecycle", LifecycleProperties.class)
              .getTimeoutPerShutdownPhase();
      CompletableFuture<Boolean> drained = new CompletableFuture<>();
      web.stop(() -> drained.complete(true));
      drained.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }

  /** Spring's executors refuse work once they have heard of the close. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 1;
  }

  @Override
  public void stop() {
    if (readyFile != null) {
      readyFile.close();
    }
    runtime.stop();
    running = false;
  }

  /** Returns false, because a drained worker cannot restart its slots. */
  @Override
  public boolean isPauseable() {
    return false;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public void setBeanFactory(BeanFactory factory) {
    beans = factory;
  }
}
