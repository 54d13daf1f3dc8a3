package dev.warren.logging;

import java.util.ServiceLoader;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.helpers.Reporter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Sends the log to standard error if the program has no provider for SLF4J, which would drop all
 * warnings and the output of children. A dependency on a provider cannot do this, because it would
 * compete with the program's own. Internal.
 */
public final class DefaultLogging implements SLF4JServiceProvider {

  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter mdc =
      new NOPMDCAdapter(); // no line shows it, and each item would copy it

  /** Chooses this provider unless there is another. Has no effect after SLF4J's first use. */
  public static void installIfAbsent() {
    ClassLoader loader = LoggerFactory.class.getClassLoader();
    if (System.getProperty(LoggerFactory.PROVIDER_PROPERTY_KEY) == null
        && DefaultLogging.class.getClassLoader().equals(loader)
        && ServiceLoader.load(SLF4JServiceProvider.class, loader).stream().findAny().isEmpty()) {
      System.getProperties().putIfAbsent(Reporter.SLF4J_INTERNAL_VERBOSITY_KEY, "WARN");
      System.setProperty(LoggerFactory.PROVIDER_PROPERTY_KEY, DefaultLogging.class.getName());
    }
  }

  @Override
  public ILoggerFactory getLoggerFactory() {
    return StandardErrorLogger::new;
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return mdc;
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99"; // any 2.0
  }

  @Override
  public void initialize() {}
}
