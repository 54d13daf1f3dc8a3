package dev.warren.worker.autoconfigure;

import dev.warren.process.JvmCommand;
import dev.warren.process.ProcessOrders;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.process.ChildMain;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The source classes and the configuration of this application, so that a child can run the same
 * application. A producer's secrets are excluded. Those of the broker travel only in the orders, so
 * the processes that tasks start do not see them. Configuration that a child reads itself, such as
 * {@code application.properties}, is not included.
 *
 * @param sources names of classes
 * @param settings settings with the highest precedence: arguments and {@code
 *     SPRING_APPLICATION_JSON}
 * @param defaults settings with the lowest precedence
 * @param secrets environment variables that only secret settings refer to
 */
record ApplicationOrigin(
    List<String> sources,
    Map<String, String> settings,
    Map<String, String> defaults,
    Set<String> secrets) {

  /** The name of this object among the application's beans. */
  static final String BEAN = "warrenApplicationOrigin";

  private static final String BROKER = "SPRING_RABBITMQ_";
  private static final String PRODUCER = "WARREN_PRODUCER_";

  private static final String JSON = "spring.application.json";

  private static final Pattern OF_A_POOL =
      Pattern.compile("SPRING_(MAIN|RABBITMQ)_|LOGGING_FILE_|WARREN_(WORKER_|VARIABLE_|EMBEDDED)");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:}]+)");

  static ApplicationOrigin of(
      SpringApplication application, String[] args, ConfigurableEnvironment environment) {
    List<String> sources = new ArrayList<>();
    for (Object source : application.getAllSources()) {
      sources.add(source instanceof Class<?> type ? type.getName() : String.valueOf(source));
    }
    Set<String> secrets = secrets(environment);
    Map<String, String> settings = new LinkedHashMap<>();
    environment
        .getSystemEnvironment()
        .forEach((name, value) -> {
          if (variable(name).startsWith(BROKER) || secrets.contains(variable(name))) {
            settings.put(ChildMain.VARIABLE + name, String.valueOf(value));
          }
        });
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> variable(name).startsWith(BROKER))
        .forEach(name -> keep(settings, name, System.getProperty(name)));
    settings.putAll(all(environment.getPropertySources().get(JSON)));
    if (!application.getAdditionalProfiles().isEmpty()) {
      settings.put("spring.profiles.active", String.join(",", environment.getActiveProfiles()));
    }
    DefaultApplicationArguments given = new DefaultApplicationArguments(args);
    for (String name : given.getOptionNames()) {
      List<String> values = given.getOptionValues(name);
      if (values != null) {
        keep(settings, name, String.join(",", values));
      }
    }
    Map<String, String> defaults = all(environment.getPropertySources().get("defaultProperties"));
    // Beans such as a SecurityFilterChain can be created only in a web application.
    defaults.put(
        "spring.main.web-application-type",
        Objects.toString(application.getWebApplicationType(), "none"));
    return new ApplicationOrigin(
        List.copyOf(sources), Map.copyOf(settings), Map.copyOf(defaults), Set.copyOf(secrets));
  }

  private static Map<String, String> all(@Nullable PropertySource<?> source) {
    Map<String, String> all = new LinkedHashMap<>();
    if (source instanceof EnumerablePropertySource<?> known) {
      for (String name : known.getPropertyNames()) {
        keep(all, name, known.getProperty(name));
      }
    }
    return all;
  }

  private static void keep(Map<String, String> settings, String name, @Nullable Object value) {
    if (!variable(name).startsWith(PRODUCER)) {
      settings.put(name, value == null ? "" : String.valueOf(value));
    }
  }

  /** Whether a property, or its environment variable, belongs to the broker or a producer. */
  private static boolean isSecret(String name) {
    return variable(name).startsWith(BROKER) || variable(name).startsWith(PRODUCER);
  }

  private static String variable(String property) {
    return property.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
  }

  /**
   * Finds variables such as {@code RABBIT_PASSWORD} in {@code
   * spring.rabbitmq.password=${RABBIT_PASSWORD}}.
   */
  private static Set<String> secrets(ConfigurableEnvironment environment) {
    Set<String> secret = new HashSet<>();
    Set<String> needed = new HashSet<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> known) {
        for (String name : known.getPropertyNames()) {
          Matcher matcher = PLACEHOLDER.matcher(String.valueOf(known.getProperty(name)));
          while (matcher.find()) {
            (isSecret(name) ? secret : needed).add(variable(matcher.group(1)));
          }
        }
      }
    }
    secret.removeAll(needed);
    return secret;
  }

  /** The environment variables of this process that a child inherits. */
  List<String> inherited(Set<String> variables) {
    return variables.stream()
        .filter(name -> !isSecret(name) && !secrets.contains(variable(name)))
        .filter(
            name -> !JvmCommand.VARIABLES.contains(name) && !variable(name).equals(variable(JSON)))
        .toList();
  }

  /** This origin with one more setting. */
  ApplicationOrigin with(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(settings);
    more.put(name, value);
    return new ApplicationOrigin(sources, more, defaults, secrets);
  }

  /** The settings for the processes of a pool, which has its own classes, worker and connection. */
  ProcessOrders forPools() {
    return new ProcessOrders(forPools(settings), Map.of(), List.of(), forPools(defaults));
  }

  private static Map<String, String> forPools(Map<String, String> given) {
    Map<String, String> all = new LinkedHashMap<>(given);
    all.keySet().removeIf(name -> OF_A_POOL.matcher(variable(name)).lookingAt());
    return all;
  }

  /** The orders for a child process. */
  ProcessOrders orders(WorkerProperties properties, int maxMessageBytes) {
    Map<String, String> all = new LinkedHashMap<>(settings);
    all.put("warren.max-message-bytes", String.valueOf(maxMessageBytes));
    all.put("warren.worker.name", properties.name());
    if (properties.initializer() != null) {
      all.put("warren.worker.initializer", properties.initializer());
    }
    if (properties.initializerArgs() != null) {
      all.put("warren.worker.initializer-args", properties.initializerArgs());
    }
    return new ProcessOrders(all, Map.of(), sources, defaults);
  }
}
