package dev.warren.it.kit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the log of a package or class from INFO up, which the tests' console leaves out. */
public final class LogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  public final List<String> all = new CopyOnWriteArrayList<>();
  private final Logger logger;
  private final Level before;

  public LogLines(String name) {
    logger = (Logger) LoggerFactory.getLogger(name);
    before = logger.getLevel();
    start();
    logger.addAppender(this);
    logger.setLevel(Level.INFO);
  }

  @Override
  protected void append(ILoggingEvent line) {
    all.add(line.getFormattedMessage());
  }

  @Override
  public void close() {
    logger.setLevel(before);
    logger.detachAppender(this);
  }
}
