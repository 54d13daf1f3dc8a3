package dev.warren.worker.declare;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.worker.execute.RunningTask;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.UnknownTaskException;
import dev.warren.worker.reflect.BeanMethod;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The initialization that each process with tasks runs once, before its first task. */
public final class Initializer {

  private static final Logger log = LoggerFactory.getLogger(Initializer.class);

  private final TaskRegistry registry;

  private final @Nullable String task;
  private final @Nullable String args;
  private final Runnable methods;

  /**
   * @param methods runs the application's own methods, before the task
   * @param task the name of a task to run; null for none
   * @param args a JSON list; null or empty for no arguments
   */
  public Initializer(
      TaskRegistry registry, Runnable methods, @Nullable String task, @Nullable String args) {

    this.methods = methods;
    this.registry = registry;

    this.task = task;
    this.args = args;
  }

  /**
   * Runs the initialization on the calling thread, without a timeout.
   *
   * @throws ConfigurationException if the task is unknown, its arguments are not a list, or the
   *     initialization fails
   */
  public void run() {
    methods.run();
    if (task == null) {
      return;
    }
    List<JsonNode> values = arguments();
    try {
      registry.call(task, values, Map.of(), RunningTask.uncalled(task));
    } catch (UnknownTaskException e) {
      throw new ConfigurationException(
          "warren.worker.initializer: there is no task '%s' here; this worker knows %s"
              .formatted(task, registry.names()),
          e);
    } catch (Throwable e) { // the user's code
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      log.debug("the initializer failed", e);
      throw new ConfigurationException(
          "the initializer '%s' failed: %s%s".formatted(task, e, place(e)), e);
    }
    log.info("the initializer '{}' has run", task);
  }

  /**
   * Runs a method with {@code @PoolInitializer}.
   *
   * @throws ConfigurationException if it has parameters, is not public, or throws
   */
  public static void call(Method method, Supplier<BeanMethod> receiver) {
    String place = method.getDeclaringClass().getSimpleName() + "." + method.getName();
    if (method.getParameterCount() > 0 || !Modifier.isPublic(method.getModifiers())) {
      throw new ConfigurationException(
          "@PoolInitializer %s: such a method must be public and have no parameters"
              .formatted(place),
          null);
    }
    BeanMethod way = receiver.get();
    try {
      Method callable = way.invocable();
      callable.setAccessible(true); // a public method of a package-private bean
      callable.invoke(way.receiver());
    } catch (InvocationTargetException e) { // the user's code
      Throwable thrown = e.getCause() == null ? e : e.getCause();
      throw new ConfigurationException(
          "@PoolInitializer %s failed: %s".formatted(place, thrown), thrown);
    } catch (IllegalAccessException e) {
      throw new ConfigurationException(
          "@PoolInitializer %s cannot be called: %s".formatted(place, e), e);
    }
    log.info("@PoolInitializer {} has run", place);
  }

  private List<JsonNode> arguments() {
    List<JsonNode> values = new ArrayList<>();
    if (args == null || args.isBlank()) {
      return values;
    }
    try {
      JsonNode list = registry.wire().mapper().readTree(args);
      if (list.isArray()) {
        list.forEach(values::add);
        return values;
      }
    } catch (JacksonException e) { // reported below
      log.debug("warren.worker.initializer-args", e);
    }
    throw new ConfigurationException(
        "warren.worker.initializer-args must be a JSON list, as [\"a\", 1]", null);
  }

  /** Where the exception was thrown, because the log shows no stack trace. */
  private static String place(Throwable thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return trace.length == 0 ? "" : " at " + trace[0];
  }
}
