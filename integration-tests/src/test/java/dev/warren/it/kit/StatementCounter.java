package dev.warren.it.kit;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/** Counts the statements that PostgreSQL completes for this JVM, also BEGIN and COMMIT. */
public final class StatementCounter implements AutoCloseable {

  /** The engine's threads that ask the store for work by the clock. */
  private static final Pattern POLLING =
      Pattern.compile("warren-(relay|forward|claims|schedules|admission|pauses)");

  /** The status of a statement that has found or changed a row. */
  private static final Pattern WITH_ROWS = Pattern.compile(".* [1-9][0-9]*");

  private final Logger driver = Logger.getLogger("org.postgresql.core.v3.QueryExecutorImpl");
  private final AtomicInteger statements = new AtomicInteger();
  private final AtomicInteger ofWork = new AtomicInteger();

  public StatementCounter() {
    driver.setFilter(line -> {
      if (line.getMessage().contains("<=BE CommandStatus")) {
        statements.incrementAndGet();
        if (!POLLING.matcher(Thread.currentThread().getName()).matches()
            || WITH_ROWS.matcher(String.valueOf(line.getParameters()[0])).matches()) {
          ofWork.incrementAndGet();
        }
      }
      return false;
    });
    driver.setLevel(Level.FINEST);
  }

  public int get() {
    return statements.get();
  }

  /** Leaves out the polls that find nothing, whose number depends only on the time that passes. */
  public int withoutEmptyPolls() {
    return ofWork.get();
  }

  @Override
  public void close() {
    driver.setLevel(null);
    driver.setFilter(null);
  }
}
