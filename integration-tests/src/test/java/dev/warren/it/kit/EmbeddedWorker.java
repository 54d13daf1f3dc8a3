package dev.warren.it.kit;

import dev.warren.worker.pool.PoolWorker;
import dev.warren.worker.runtime.WorkerRuntime;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.core.type.filter.AnnotationTypeFilter;

/** A worker in the JVM of the tests; {@link WorkerProcess.Spec} starts it. */
public final class EmbeddedWorker extends EmbeddedApp {

  private static final ClassLoader WITH_DEMO_TASKS = withDemoTasks();

  /**
   * @param tasks the package of the beans that have tasks
   */
  EmbeddedWorker(String name, String tasks, Map<String, String> settings) {
    super(name, () -> start(name, tasks, settings));
  }

  private static AnnotationConfigApplicationContext start(
      String name, String tasks, Map<String, String> settings) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    context.setEnvironment(
        environment(
            Map.of("warren.worker.name", name, "warren.worker.drain-timeout", "0s"), settings));
    context.setClassLoader(WITH_DEMO_TASKS);
    context.register(PoolWorker.class); // a worker, and nothing else of this large class path
    ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(context);
    scanner.addExcludeFilter(new AnnotationTypeFilter(SpringBootApplication.class));
    scanner.scan(tasks);
    context.refresh();
    return context;
  }

  private static ClassLoader withDemoTasks() {
    try {
      URL classes = ProjectFiles.module("examples/demo-worker/target/classes").toUri().toURL();
      return new URLClassLoader(new URL[] {classes}, EmbeddedWorker.class.getClassLoader());
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isReady() {
    return context.getBean(WorkerRuntime.class).health().reasonNotReady() == null;
  }
}
