package dev.warren.process;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * The orders from a pool to a worker process that it starts: one line of JSON on the process's
 * standard input. Neither other users of the machine nor the process's own children can read them
 * there.
 *
 * @param properties the worker's settings; they override all others
 * @param systemProperties the system properties that the process sets first
 * @param sources names of the classes that have tasks
 * @param defaults settings that all others override
 */
public record ProcessOrders(
    Map<String, String> properties,
    Map<String, String> systemProperties,
    List<String> sources,
    Map<String, String> defaults) {

  /** The line that a process prints when it is ready to take tasks. */
  public static final String READY = "warren.pool.process.ready";

  /**
   * System property that is set in a process while it starts. An application's runner, for
   * instance, may create a pool then. Such a pool would start processes that create pools, without
   * an end.
   */
  public static final String STARTING = "warren.pool.process.starting";

  /** Is among the properties if the pool's process has nothing that only Spring's settings give. */
  public static final String PLAIN_PARENT = "warren-plain-parent";

  /** Created only where JSON is used, because that takes time. */
  private static final class Json {
    static final JsonMapper MAPPER = new JsonMapper();
  }

  /** Copies the collections. */
  public ProcessOrders {
    properties = Map.copyOf(properties);
    systemProperties = Map.copyOf(systemProperties);
    sources = List.copyOf(sources);
    defaults = Map.copyOf(defaults);
  }

  /** Orders without defaults. */
  public ProcessOrders(
      Map<String, String> properties, Map<String, String> systemProperties, List<String> sources) {
    this(properties, systemProperties, sources, Map.of());
  }

  /**
   * Sets the system properties, and disables Spring Boot's devtools. They would run the main method
   * again, for which there are no orders, and listen on a port that can be used only once.
   */
  public void setSystemProperties() {
    Inheritance.apply(systemProperties);
    System.setProperty("spring.devtools.restart.enabled", "false");
    System.setProperty("spring.devtools.livereload.enabled", "false");
  }

  /** The orders as one line of JSON. */
  public String toLine() {
    return Json.MAPPER.writeValueAsString(this);
  }

  /** Reads the orders from a line of JSON. */
  public static ProcessOrders of(String line) {
    return Json.MAPPER.readValue(line, ProcessOrders.class);
  }

  /** Shows no values, because some of them are secrets. */
  @Override
  public String toString() {
    return "ProcessOrders" + properties.keySet() + sources;
  }

  /** Returns these orders with one more system property. */
  public ProcessOrders withSystemProperty(String name, String value) {
    Map<String, String> all = new HashMap<>(systemProperties);
    all.put(name, value);
    return new ProcessOrders(properties, all, sources, defaults);
  }
}
