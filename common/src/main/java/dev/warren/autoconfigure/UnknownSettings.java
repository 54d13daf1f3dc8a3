package dev.warren.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Stops the start if a setting below {@code warren.} belongs to no part of Warren. Spring would
 * ignore it. Settings of modules that this application lacks pass, because processes may share one
 * configuration.
 */
class UnknownSettings implements SmartInitializingSingleton {

  private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("warren");

  /** The parts of Warren that may run in another process that shares this configuration. */
  private static final Set<ConfigurationPropertyName> PARTS =
      Set.of(
          ROOT.append("producer"),
          ROOT.append("worker"),
          ROOT.append("jdbc"),
          ROOT.append("engine"),
          ROOT.append("console"));

  /**
   * Names that never count as unknown: settings that are read individually, settings for tests, the
   * variables of the command line, and those that Kubernetes creates for a service named {@code
   * warren-…}.
   */
  private static final Pattern OTHERS =
      Pattern.compile(
          "warren\\.(producer\\.data|worker\\.(enabled|role|management\\.address)|fail-at|limits\\..*"
              + "|pool\\.process\\.starting|(test|fuzz|crash)\\..*"
              + "|url|token|profile|data\\.dir|broker(\\.management)?"
              + "|(.*\\.)?(service\\.(host|port)|port)([.\\[].*)?)");

  /** Settings that are no beans here if their part is switched off or has a private context. */
  private static final List<String> CLASSES =
      List.of(
          "engine.ClientPermissions",
          "engine.GroupProperties",
          "engine.ObserveProperties",
          "engine.ProducerProperties",
          "engine.ReviewProperties",
          "engine.SchedulesProperties",
          "engine.TaskProperties",
          "engine.embed.EngineSettings",
          "producer.console.ConsoleSettings",
          "producer.security.SecuritySettings",
          "worker.WorkerProperties",
          "worker.autoconfigure.ManagementProperties",
          "worker.autoconfigure.RehearsalProperties");

  /** The console's settings, without separators. They share their prefix with the engine's. */
  private static final Pattern OF_CONSOLE =
      Pattern.compile("warrenproducer(apikeys.*|trustlocalhost|ratelimit|readonly|console.*)");

  /**
   * How Warren's settings begin. Other programs use variables and system properties, too, so a name
   * such as WARREN_DB_PASSWORD is not Warren's.
   */
  private static final Pattern OWN_VARIABLE =
      Pattern.compile(
          "warren\\.(call|coal|confirm|cons|cont|defa|embe|enab|engi|even|inta|jdbc|max|payl|produ|queu|stre|work).*");

  private static final String CHILD = "warren.worker.role";

  private final ListableBeanFactory beans;
  private final Environment environment;

  UnknownSettings(ListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (environment.containsProperty(CHILD)) {
      return; // the parent worker has checked them
    }
    String unknown =
        find().values().stream().map(UnknownSettings::describe).collect(Collectors.joining("; "));
    if (!unknown.isEmpty()) {
      throw new ConfigurationException(
          "these settings are unknown, so correct or remove them: " + unknown, null);
    }
  }

  private static String describe(ConfigurationProperty property) {
    String name = property.getName().toString();
    return name
        + (property.getOrigin() == null ? "" : " (in " + property.getOrigin() + ")")
        + (name.startsWith("warren.queues.")
            ? ", where a queue's name with dots needs brackets: warren.queues.[my.queue]"
            : "");
  }

  /** Returns the settings that nothing reads, by name. */
  private Map<String, ConfigurationProperty> find() {
    List<Reader> readers = readers();
    Map<String, ConfigurationProperty> unknown = new TreeMap<>();
    for (Reader reader : readers) {
      for (ConfigurationProperty property : reader.unread) {
        if (readers.stream().noneMatch(other -> other.reads(property))
            && !"".equals(property.getValue()) // unsets a setting, and is bound to nothing
            && !isForeignVariable(property)
            && !isElsewhere(property.getName(), readers)) {
          unknown.put(property.getName().toString(), property);
        }
      }
    }
    return unknown;
  }

  private List<Reader> readers() {
    Set<Class<?>> types = new LinkedHashSet<>();
    for (String bean : beans.getBeanNamesForAnnotation(ConfigurationProperties.class)) {
      Optional.ofNullable(beans.getType(bean)).ifPresent(types::add);
    }
    CLASSES.stream()
        .map(name -> "dev.warren." + name)
        .filter(name -> ClassUtils.isPresent(name, null))
        .forEach(name -> types.add(ClassUtils.resolveClassName(name, null)));
    List<Reader> readers = new ArrayList<>();
    for (Class<?> type : types) {
      ConfigurationProperties of =
          AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
      if (of != null) {
        ConfigurationPropertyName prefix = ConfigurationPropertyName.adapt(of.value(), '.');
        if (ROOT.equals(prefix) || ROOT.isAncestorOf(prefix)) {
          readers.add(new Reader(prefix, unread(prefix, type)));
        }
      }
    }
    return readers;
  }

  /** Returns the settings below a prefix that the class bound to the prefix does not have. */
  private Set<ConfigurationProperty> unread(ConfigurationPropertyName prefix, Class<?> type) {
    try {
      BindHandler handler = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, source -> true);
      Binder.get(environment).bind(prefix, Bindable.of(type), handler);
      return Set.of();
    } catch (BindException e) {
      if (e.getCause() instanceof UnboundConfigurationPropertiesException unbound) {
        return unbound.getUnboundProperties();
      }
      return Set.of(); // the part that uses the class reports a wrong value
    }
  }

  private static boolean isForeignVariable(ConfigurationProperty property) {
    return property.getSource() != null
        && property.getSource().getUnderlyingSource() instanceof PropertySource<?> source
        && source.getName().matches("systemEnvironment|systemProperties")
        && !OWN_VARIABLE.matcher(property.getName().toString()).matches();
  }

  private static boolean isElsewhere(ConfigurationPropertyName name, List<Reader> readers) {
    return OTHERS.matcher(name.toString()).matches()
        || (OF_CONSOLE.matcher(name.toString().replaceAll("[.-]", "")).matches()
            && !ClassUtils.isPresent("dev.warren.producer.security.SecuritySettings", null))
        || PARTS.stream()
            .filter(part -> part.isAncestorOf(name))
            .anyMatch(part -> readers.stream().noneMatch(reader -> part.equals(reader.prefix)));
  }

  /** A settings class, with the settings below its prefix that the class does not have. */
  private record Reader(ConfigurationPropertyName prefix, Set<ConfigurationProperty> unread) {

    boolean reads(ConfigurationProperty property) {
      return prefix.isAncestorOf(property.getName()) && !unread.contains(property);
    }
  }
}
