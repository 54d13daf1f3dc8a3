package dev.warren.it.jdbc;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Task;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tasks that add a row to the table {@code effect}. That table has no key, so it shows each run
 * that has committed.
 */
public class Ledger {
  static final String TABLE = "create table effect (entry bigint not null)";

  /** Has {@code once}. Each run returns another text. */
  static final TaskRef<String> BOOK = TaskRef.of("ledger.book", String.class);

  /** Has {@code once}, and enqueues {@link #BOOK} for the negative of its entry. */
  static final TaskRef<String> TRANSFER = TaskRef.of("ledger.transfer", String.class);

  /** Has no {@code once}. */
  static final TaskRef<String> NOTE = TaskRef.of("ledger.note", String.class);

  private final JdbcTemplate jdbc;
  private final StoredTasks tasks;
  private final Map<Long, Callable<?>> scripts = new ConcurrentHashMap<>();
  private final Map<Long, Integer> runs = new ConcurrentHashMap<>();

  Ledger(DataSource source, StoredTasks tasks) {
    this.jdbc = new JdbcTemplate(source);
    this.tasks = tasks;
  }

  /** Lets each run for an entry do this after its insert. */
  void script(long entry, Callable<?> script) {
    scripts.put(entry, script);
  }

  /** How often a task was entered for an entry, in this process. */
  int runs(long entry) {
    return runs.getOrDefault(entry, 0);
  }

  @Task(value = "ledger.book", once = true)
  public String book(long entry) throws Exception {
    return note(entry);
  }

  @Task(value = "ledger.transfer", once = true)
  public String transfer(long entry) throws Exception {
    tasks.enqueue(BOOK.with(-entry).maxRetries(10));
    return note(entry);
  }

  @Task("ledger.note")
  public String note(long entry) throws Exception {
    runs.merge(entry, 1, Integer::sum);
    jdbc.update("insert into effect values (?)", entry);
    scripts.getOrDefault(entry, () -> "").call();
    return ProcessHandle.current().pid() + " " + UUID.randomUUID();
  }
}
