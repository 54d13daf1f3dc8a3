package dev.warren.worker.process;

import dev.warren.process.ProcessOrders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A child that is its worker's Spring application, with the same beans. It skips the application's
 * runners, and {@code ChildLifecycle} keeps its servers and listeners from starting.
 */
final class SpringChild {

  private static final Map<String, String> OWN =
      Map.of(
          ChildMain.ROLE,
          ChildMain.CHILD,
          "spring.main.sources",
          "", // the orders name them, and none may be loaded twice
          "management.endpoint.health.validate-group-membership",
          "false", // a group may name indicators that only the worker has
          "spring.main.banner-mode",
          "off",
          "spring.main.log-startup-info",
          "false",
          "logging.file.name",
          "", // the worker logs this output
          "logging.file.path",
          "");

  private static final String ENVIRONMENT =
      StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

  private SpringChild() {}

  /**
   * Starts the application up to the point before its runners. Work that the application does once
   * at its start must not run in each child.
   */
  static void run(ProcessOrders orders, Path folder, Consumer<ChildTasks> serve) {
    List<Class<?>> sources = new ArrayList<>();
    orders.sources().forEach(name -> sources.add(ChildMain.load(name)));
    SpringApplication application = new SpringApplication(sources.toArray(Class<?>[]::new));
    application.setWebApplicationType(WebApplicationType.NONE); // unless the orders name another
    application.setDefaultProperties(new HashMap<>(orders.defaults()));
    Map<String, String> settings = new HashMap<>(Map.of(ChildMain.FOLDER, folder.toString()));
    Map<String, Object> variables = new HashMap<>();
    orders
        .properties()
        .forEach((name, value) -> {
          if (name.startsWith(ChildMain.VARIABLE)) {
            variables.put(name.substring(ChildMain.VARIABLE.length()), value);
          } else {
            settings.put(name, value);
          }
        });
    application.addInitializers(
        context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addAfter(
                    ENVIRONMENT,
                    new SystemEnvironmentPropertySource("worker-" + ENVIRONMENT, variables)),
        new SkipDatabaseInitialization());
    application.addListeners((ApplicationStartedEvent started) ->
        serve.accept(started.getApplicationContext().getBean(ChildTasks.class)));
    application.run(arguments(settings));
  }

  /**
   * The arguments of the application. A child's own settings replace those of its worker, because
   * two values for one setting would become a list.
   */
  static String[] arguments(Map<String, String> properties) {
    Map<String, String> all = new TreeMap<>(properties);
    all.putAll(OWN);
    return all.entrySet().stream()
        .map(one -> "--" + one.getKey() + "=" + one.getValue().replace("${", "\\${"))
        .toArray(String[]::new);
  }
}
