package dev.warren.it.kit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.warren.concurrent.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

/**
 * One of Warren's applications in the JVM of the tests, with its own connections, ports and log. It
 * needs a fraction of the processor time of an {@link AppProcess}. A test needs a process only for
 * signals, children, exit codes, a small heap, or the format of the log.
 */
public abstract class EmbeddedApp implements AutoCloseable {

  static {
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.getLoggerContext().getLogger("dev.warren").setLevel(Level.INFO);
    root.iteratorForAppenders()
        .forEachRemaining(appender -> {
          if (appender
              instanceof OutputStreamAppender) { // a worker may have added one for its tasks' logs
            appender.addFilter(new OwnLog(root.getLoggerContext()));
          }
        });
    SLF4JBridgeHandler.removeHandlersForRootLogger(); // for Tomcat's lines
    SLF4JBridgeHandler.install();
  }

  private final StringBuffer log = new StringBuffer();
  private final String name;
  final ConfigurableApplicationContext context;

  EmbeddedApp(String name, Supplier<ConfigurableApplicationContext> start) {
    this.name = name;
    ClassCosts.countStart(getClass().getSimpleName());
    Threads.OWNER.set(log);
    try {
      this.context = start.get();
    } finally {
      Threads.OWNER.remove();
    }
  }

  /** An environment with only these settings: those of the developer must not steer a test. */
  static ConfigurableEnvironment environment(
      Map<String, String> defaults, Map<String, String> settings) {
    Map<String, Object> all = new HashMap<>(defaults);
    all.putAll(settings);
    return new StandardEnvironment() {
      @Override
      protected void customizePropertySources(MutablePropertySources sources) {
        sources.addLast(new MapPropertySource("test", all));
      }
    };
  }

  /** Waits until a new application is ready; closes it if it never is. */
  static <A extends EmbeddedApp> A ready(A app) {
    LogsOfFailedTests.remember(
        app::isAlive, () -> "--- " + app.name() + " ---\n" + LoggedProcess.tail(app.log()));
    try {
      app.awaitReady();
      return app;
    } catch (RuntimeException e) {
      app.close();
      throw e;
    }
  }

  /** Its name; that of a worker is in its replies. */
  public String name() {
    return name;
  }

  /** Whether it takes tasks. */
  public abstract boolean isReady();

  /** Waits until it takes tasks, as after a fault. */
  public void awaitReady() {
    Deadline.await(name + " is ready", Deadline.APP_START, this::isReady);
  }

  /** Whether it runs. */
  public boolean isAlive() {
    return context.isRunning();
  }

  /** The id of this process. */
  public long pid() {
    return ProcessHandle.current().pid();
  }

  /** All that it has logged so far. */
  public String log() {
    return log.toString();
  }

  /** Shuts it down. Unless it has a drain timeout, a worker interrupts and requeues its tasks. */
  public void stop() {
    Threads.OWNER.set(log);
    try {
      context.close();
    } finally {
      Threads.OWNER.remove();
    }
  }

  @Override
  public void close() {
    stop();
  }

  /** Moves the lines of embedded applications from the console to their own logs. */
  private static final class OwnLog extends Filter<ILoggingEvent> {

    private final PatternLayout layout = new PatternLayout();

    OwnLog(LoggerContext context) {
      layout.setContext(context);
      layout.setPattern("%d{HH:mm:ss.SSS} %level %logger{30} - %msg%n");
      layout.start();
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
      if (Threads.OWNER.get() instanceof StringBuffer log) {
        log.append(layout.doLayout(event));
        return FilterReply.DENY;
      }
      return event.getLevel().isGreaterOrEqual(Level.WARN) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
  }
}
