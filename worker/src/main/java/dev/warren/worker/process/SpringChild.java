package dev.warren.worker.process;

import dev.warren.process.ProcessOrders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationStartedEvent;

/**
 * A child that is its worker's Spring application. It has no web server, creates beans only when a
 * task needs them, and skips the application's runners.
 */
final class SpringChild {

  private static final Map<String, String> OWN =
      Map.of(
          ChildMain.ROLE,
          ChildMain.CHILD,
          "spring.main.web-application-type",
          "none",
          "spring.main.sources",
          "", // the orders name them, and none may be loaded twice
          "spring.main.lazy-initialization",
          "true",
          "spring.main.banner-mode",
          "off",
          "spring.main.log-startup-info",
          "false",
          "logging.file.name",
          "", // the worker logs this output
          "logging.file.path",
          "");

  private SpringChild() {}

  /**
   * Starts the application up to the point before its runners. Work that the application does once
   * at its start must not run in each child.
   */
  static void run(ProcessOrders orders, Consumer<ChildTasks> serve) {
    List<Class<?>> sources = new ArrayList<>();
    orders.sources().forEach(name -> sources.add(ChildMain.load(name)));
    SpringApplication application = new SpringApplication(sources.toArray(Class<?>[]::new));
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setDefaultProperties(new HashMap<>(orders.defaults()));
    application.addInitializers(new SkipDatabaseInitialization());
    application.addListeners((ApplicationStartedEvent started) ->
        serve.accept(started.getApplicationContext().getBean(ChildTasks.class)));
    application.run(arguments(orders.properties()));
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
