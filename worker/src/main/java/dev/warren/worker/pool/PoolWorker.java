package dev.warren.worker.pool;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.logging.DefaultLogging;
import dev.warren.process.MethodFile;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.plain.PlainPoolWorker;
import dev.warren.worker.process.SpringNeed;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * A worker process of a pool that owns its processes: a plain worker, unless {@link SpringNeed}
 * says otherwise. Then it is a Spring application with only the pool's task classes and the worker.
 * A task class can add more, for instance with {@code @EnableAutoConfiguration}. The application's
 * own {@code application.properties} apply.
 *
 * <p>The first line of the standard input is a {@link ProcessOrders}. When that input ends, the
 * pool's own process is gone, and this process halts at once.
 */
@ImportAutoConfiguration // lists them in META-INF/spring/dev.warren.worker.pool.PoolWorker.imports
public final class PoolWorker {

  /** The exit code after the pool's own process is gone. */
  private static final int ORPHANED = 3;

  private PoolWorker() {}

  /** Runs the worker process. Only the pool starts it. */
  public static void main(String[] args) throws IOException {
    BufferedReader pool =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = pool.readLine();
    if (line == null) {
      throw new ConfigurationException(
          "only Warren.pool(4, …) can start this process, because it sends the settings", null);
    }
    Thread.ofPlatform().daemon().name("warren-pool-watch").start(() -> haltAtTheEndOf(pool));
    System.setIn(InputStream.nullInputStream()); // tasks must not read it
    ProcessOrders orders = ProcessOrders.of(line);
    orders.setSystemProperties();
    DefaultLogging.installIfAbsent();
    System.setProperty(ProcessOrders.STARTING, "true");
    try {
      run(orders);
    } catch (ConfigurationException e) { // no application exists yet that could report it
      System.out.println("Warren does not start: " + e.getMessage());
      System.exit(1);
    }
    System.clearProperty(ProcessOrders.STARTING);
    System.out.println("\n" + ProcessOrders.READY);
  }

  private static void haltAtTheEndOf(BufferedReader pool) {
    try {
      pool.transferTo(Writer.nullWriter()); // the pool sends nothing more
    } catch (IOException e) { // counts as the end of the input
    }
    new File(System.getProperty(MethodFile.PROPERTY, "")).delete(); // the pool cannot
    Runtime.getRuntime().halt(ORPHANED);
  }

  private static void run(ProcessOrders orders) {
    List<Class<?>> classes = orders.sources().stream().<Class<?>>map(PoolWorker::load).toList();
    if (!SpringNeed.of(classes, !orders.properties().containsKey(ProcessOrders.PLAIN_PARENT))) {
      new PlainPoolWorker(orders).start(classes);
      return;
    }
    List<Class<?>> sources = new ArrayList<>(List.of(PoolWorker.class));
    sources.addAll(classes);
    SpringApplication application = new SpringApplication(sources.toArray(Class<?>[]::new));
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setDefaultProperties(Map.copyOf(orders.defaults()));
    application.run(arguments(orders.properties()));
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException e) {
      throw new ConfigurationException(
          "the task class " + name + " is not on the class path of the pool's processes", e);
    }
  }

  /**
   * Passes the settings as arguments of the application, which take precedence over all other
   * settings. They never become arguments of the process.
   */
  private static String[] arguments(Map<String, String> properties) {
    List<String> arguments = new ArrayList<>();
    arguments.add("--spring.main.web-application-type=none");
    arguments.add("--spring.main.banner-mode=off");
    arguments.add("--spring.main.log-startup-info=false");
    arguments.add("--logging.file.name="); // the pool's own process logs this output
    arguments.add("--logging.file.path=");
    properties.forEach(
        (name, value) -> arguments.add("--" + name + "=" + value.replace("${", "\\${")));
    return arguments.toArray(String[]::new);
  }
}
