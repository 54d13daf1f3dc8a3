package dev.warren.it.kit;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Counts the statements that PostgreSQL completes for this JVM, also BEGIN and COMMIT. */
public final class StatementCounter implements AutoCloseable {

  private final Logger driver = Logger.getLogger("org.postgresql.core.v3.QueryExecutorImpl");
  private final AtomicInteger statements = new AtomicInteger();

  public StatementCounter() {
    driver.setFilter(line -> {
      if (line.getMessage().contains("<=BE CommandStatus")) {
        statements.incrementAndGet();
      }
      return false;
    });
    driver.setLevel(Level.FINEST);
  }

  public int get() {
    return statements.get();
  }

  @Override
  public void close() {
    driver.setLevel(null);
    driver.setFilter(null);
  }
}
