package dev.warren.it.ledger;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * Transfers of 50: a debit in a step, a credit in a child, and an undo that reverses what it finds.
 */
@Component
class Ledger {
  static final TaskRef<String> TRANSFER = TaskRef.of("bank.transfer", String.class);
  static final Signal<Boolean> GO = Signal.of("go", Boolean.class);

  /** The release with a bug. The one after it has also renamed a step. */
  static final int BROKEN = 2;

  private static final TaskRef<Integer> CREDIT = TaskRef.of("bank.credit", Integer.class);
  private static final TaskRef<Integer> REVERSE = TaskRef.of("bank.reverse", Integer.class);

  private final JdbcTemplate database;
  private final int release;

  Ledger(DataSource source, @Value("${spring.application.version:1}") int release) {
    this.database = new JdbcTemplate(source);
    this.release = release;
  }

  /**
   * The commit of an entry waits while another session has the advisory lock of its transfer and
   * its amount.
   */
  static void createTables(JdbcTemplate database) {
    database.execute(
        """
        create table entry (transfer integer, what text, amount integer);
        create function slow() returns trigger language plpgsql as
          'begin perform pg_advisory_xact_lock_shared(new.transfer, new.amount); return null; end';
        create constraint trigger slow after insert on entry deferrable initially deferred
          for each row when (new.what <> 'reversal') execute function slow()
        """);
  }

  /** Every fifth transfer is refused at its end. */
  static boolean isRefused(int transfer) {
    return transfer % 5 == 0;
  }

  @Durable(value = "bank.transfer", backoff = "100ms")
  public String transfer(int number, TaskContext c) {
    c.undoWith("reverse", REVERSE.with(number));
    if (release > BROKEN) {
      c.renamed("debit", "withdraw");
    }
    c.stepOnce(
        release > BROKEN ? "withdraw" : "debit", Integer.class, () -> book(number, "debit", -50));
    c.awaitSignal("go", GO);
    if (release == BROKEN) {
      throw new NullPointerException("a bug");
    }
    c.apply("credit", CREDIT.with(number));
    if (isRefused(number)) {
      throw new DoNotRetry("as planned");
    }
    return "done";
  }

  @Task(value = "bank.credit", once = true, maxRetries = 20, backoff = "100ms")
  public int credit(int number) {
    return book(number, "credit", 50);
  }

  @Task(value = "bank.reverse", once = true, maxRetries = 20, backoff = "100ms")
  public int reverse(int number) {
    return database.update(
        "insert into entry select transfer, 'reversal', -amount from entry where transfer = ?",
        number);
  }

  private int book(int number, String what, int amount) {
    return database.update("insert into entry values (?, ?, ?)", number, what, amount);
  }
}
