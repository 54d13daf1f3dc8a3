package dev.warren.it.jdbc;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import dev.warren.worker.TaskInterceptor;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A worker with the {@link Ledger}, as a process that can die at chosen points.
 *
 * <p>With {@code ledger.transactions}, it takes numbers up to that one from the sequence {@code
 * attempt}. For each, a transaction adds a row to {@code purchase} and enqueues a transfer. Every
 * tenth one rolls back. {@code ledger.halt=after-commit:5} ends the process without hooks when it
 * comes to that point for the fifth time.
 */
@EnableAutoConfiguration
@Import(Ledger.class)
public class LedgerApplication {
  static final String TABLES =
      Ledger.TABLE
          + "; create table purchase (entry bigint primary key, task varchar(36) not null);"
          + " create sequence attempt";

  private final String haltAt;
  private final AtomicInteger hitsLeft;

  LedgerApplication(Environment settings) {
    String[] halt = settings.getProperty("ledger.halt", "nowhere:1").split(":", -1);
    haltAt = halt[0];
    hitsLeft = new AtomicInteger(Integer.parseInt(halt[1]));
  }

  public static void main(String[] args) {
    SpringApplication.run(LedgerApplication.class, args);
  }

  private void hit(String point) {
    if (point.equals(haltAt) && hitsLeft.decrementAndGet() == 0) {
      Runtime.getRuntime().halt(137);
    }
  }

  /** Runs after the transaction of a task with once, and before its reply. */
  @Bean
  TaskInterceptor afterOnce() {
    return (context, next) -> {
      Object result = next.call();
      hit("after-once");
      return result;
    };
  }

  @Bean
  ApplicationRunner load(
      Environment settings, JdbcTemplate jdbc, TransactionTemplate transaction, StoredTasks tasks) {
    long last = settings.getProperty("ledger.transactions", Long.class, 0L);
    long pause = settings.getProperty("ledger.pause-millis", Long.class, 0L);
    return arguments -> {
      for (int i = 0; i < Math.min(last, 4); i++) {
        Threads.named("load")
            .newThread(() -> purchases(last, pause, jdbc, transaction, tasks))
            .start();
      }
    };
  }

  private void purchases(
      long last,
      long pause,
      JdbcTemplate jdbc,
      TransactionTemplate transaction,
      StoredTasks tasks) {
    while (true) {
      try {
        Thread.sleep(pause);
        long entry = jdbc.queryForObject("select nextval('attempt')", Long.class);
        if (entry > last) {
          return;
        }
        transaction.executeWithoutResult(open -> {
          TransactionSynchronizationManager.registerSynchronization(new Points());
          TaskId<String> id = tasks.enqueue(Ledger.TRANSFER.with(entry).maxRetries(10));
          jdbc.update("insert into purchase values (?, ?)", entry, id.toString());
          if (entry % 10 == 0) {
            open.setRollbackOnly();
          }
        });
      } catch (DataAccessException | TransactionException | WarrenException e) {
        System.out.println("A transaction has failed: " + e); // the database is away
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /** Comes before the outbox's own callback, which has the same order. */
  private final class Points implements TransactionSynchronization {
    @Override
    public void beforeCommit(boolean readOnly) {
      hit("before-commit");
    }

    @Override
    public void afterCommit() {
      hit("after-commit");
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
