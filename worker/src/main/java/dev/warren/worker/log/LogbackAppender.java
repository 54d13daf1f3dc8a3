package dev.warren.worker.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the lines of the application's log to the logs of running tasks, from INFO on. Nobody may
 * load this class if Logback is missing.
 */
final class LogbackAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

  private final Map<String, TaskLog> running;

  private LogbackAppender(Map<String, TaskLog> running) {
    this.running = running;
  }

  /**
   * Begins to listen.
   *
   * @param running the logs by the ids of their tasks; thread-safe
   * @return ends it
   */
  static Runnable attach(Map<String, TaskLog> running) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    LogbackAppender appender = new LogbackAppender(running);
    appender.setContext(context);
    appender.setName("warren-task-logs");
    appender.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    return () -> {
      context.getLogger(Logger.ROOT_LOGGER_NAME).detachAppender(appender);
      appender.stop();
    };
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
      return;
    }
    String id = event.getMDCPropertyMap().get(TaskLogContext.ID);
    TaskLog log = id == null ? null : running.get(id);
    if (log != null) {
      log.add(
          event.getTimeStamp(), event.getLevel().toString(), event.getLoggerName(), text(event));
    }
  }

  private static String text(ILoggingEvent event) {
    String message = event.getFormattedMessage();
    return event.getThrowableProxy() == null
        ? String.valueOf(message)
        : message + "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy()).stripTrailing();
  }
}
