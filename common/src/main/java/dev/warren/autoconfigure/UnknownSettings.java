package dev.warren.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.Environment;

/**
 * Logs each setting below {@code warren.} that no part of this application reads. Spring ignores
 * such settings. Warren only warns about them, because several versions and processes may share one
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

  private static final String CHILD = "warren.worker.role";
  private static final Logger log = LoggerFactory.getLogger(UnknownSettings.class);

  private final ListableBeanFactory beans;
  private final Environment environment;

  UnknownSettings(ListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (environment.containsProperty(CHILD)) {
      return; // the parent worker has logged them
    }
    find()
        .forEach(
            (name, property) ->
                log.warn(
                    "Setting {} is unknown and has no effect{}{}",
                    name,
                    property.getOrigin() == null ? "" : "; it is in " + property.getOrigin(),
                    name.startsWith("warren.queues.")
                        ? "; put a queue's name with dots in brackets: warren.queues.[my.queue]"
                        : ""));
  }

  /** Returns the settings that nothing reads, by name. */
  Map<String, ConfigurationProperty> find() {
    List<Reader> readers = readers();
    Map<String, ConfigurationProperty> unknown = new TreeMap<>();
    for (Reader reader : readers) {
      for (ConfigurationProperty property : reader.unread) {
        if (readers.stream().noneMatch(other -> other.reads(property))
            && !"".equals(property.getValue()) // unsets a setting, and is bound to nothing
            && !isElsewhere(property.getName(), readers)) {
          unknown.put(property.getName().toString(), property);
        }
      }
    }
    return unknown;
  }

  private List<Reader> readers() {
    List<Reader> readers = new ArrayList<>();
    for (String bean : beans.getBeanNamesForAnnotation(ConfigurationProperties.class)) {
      ConfigurationProperties of = beans.findAnnotationOnBean(bean, ConfigurationProperties.class);
      Class<?> type = beans.getType(bean);
      if (of != null && type != null) {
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
      if (e.getName().equals(prefix) && e.getCause() instanceof ConversionException) {
        return Set.of(); // the user has a variable WARREN, for a purpose of their own
      }
      throw e; // the class itself cannot be bound either
    }
  }

  private static boolean isElsewhere(ConfigurationPropertyName name, List<Reader> readers) {
    return OTHERS.matcher(name.toString()).matches()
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
