package dev.warren.it.oneprocess;

import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.autoconfigure.EmbeddedSettings;
import dev.warren.worker.Durable;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tasks that note what they do in the application's table {@code effect}. Each returns its tag. */
public class Chores {
  static final String TABLE =
      "create table if not exists effect (tag varchar(99), what varchar(99))";
  static final TaskRef<String> PLAIN = TaskRef.of("one.plain", String.class);
  static final TaskRef<String> ONCE = TaskRef.of("one.once", String.class);
  static final TaskRef<String> JOURNEY = TaskRef.of("one.journey", String.class);
  static final TaskRef<String> APPROVAL = TaskRef.of("one.approval", String.class);
  static final TaskRef<String> HOLD = TaskRef.of("one.hold", String.class);
  static final TaskRef<String> FLAKY = TaskRef.of("one.flaky", String.class);
  static final TaskRef<Integer> LENGTH = TaskRef.of("one.length", Integer.class);
  static final Signal<String> APPROVED = Signal.of("approved", String.class);

  private final JdbcTemplate jdbc;
  private final StoredTasks tasks;

  /** How many runs have noted something in this instance. */
  final AtomicInteger runs = new AtomicInteger();

  Chores(DataSource source, StoredTasks tasks, Environment settings) {
    this.jdbc = new JdbcTemplate(source);
    this.tasks = tasks;
    if (!EmbeddedSettings.isChild(settings)) {
      jdbc.execute(TABLE);
    }
  }

  static int count(JdbcTemplate jdbc, String tag, String what) {
    return jdbc.queryForObject(
        "select count(*) from effect where tag = ? and what = ?", Integer.class, tag, what);
  }

  /** Ends the runs of {@link #HOLD} with this tag. */
  static void release(JdbcTemplate jdbc, String tag) {
    jdbc.update("insert into effect values (?, 'go')", tag);
  }

  private String note(String tag, String what) {
    runs.incrementAndGet();
    jdbc.update("insert into effect values (?, ?)", tag, what);
    return tag;
  }

  @Task("one.plain")
  public String plain(String tag) {
    return note(tag, "ran");
  }

  @Task(value = "one.once", once = true)
  public String once(String tag) {
    return note(tag, "once");
  }

  @Durable("one.journey")
  public String journey(String tag, long sleepMillis, TaskContext context) {
    context.stepOnce("book", String.class, () -> note(tag, "once"));
    context.sleep("sleep", Duration.ofMillis(sleepMillis));
    return context.apply("child", PLAIN.with(tag));
  }

  @Durable("one.approval")
  public String approval(String tag, TaskContext context) {
    context.stepOnce("ask", String.class, () -> note(tag, "once"));
    return context.awaitSignal("approval", APPROVED);
  }

  @Task("one.hold")
  public String hold(String tag) throws InterruptedException {
    note(tag, "began");
    while (count(jdbc, tag, "go") == 0) {
      Thread.sleep(50);
    }
    return tag;
  }

  @Task(value = "one.flaky", maxRetries = 1, backoff = "3s")
  public String flaky(String tag) {
    if (count(jdbc, note(tag, "ran"), "ran") == 1) {
      throw new IllegalStateException("the first run fails");
    }
    return tag;
  }

  @Task("one.length")
  public int length(String text) {
    return text.length();
  }

  /** Still runs when a task that began beside it halts the JVM. */
  @Task("one.neighbour")
  public String neighbour(String tag) throws InterruptedException {
    Thread.sleep(5_000);
    return tag;
  }

  @Task("one.halt")
  public void halt(String tag) {
    note(tag, "began");
    Runtime.getRuntime().halt(137);
  }

  @Task(value = "one.enqueue", isolation = Isolation.PROCESS)
  public void enqueueInChild(String tag) {
    new TransactionTemplate(new DataSourceTransactionManager(jdbc.getDataSource()))
        .executeWithoutResult(open -> tasks.enqueue(PLAIN.with(tag)));
    tasks.enqueue(PLAIN.with(tag));
  }

  /** Needs no database. */
  public static class Isolated {
    private final Warren warren;

    public Isolated(Warren warren) {
      this.warren = warren;
    }

    /** Returns whether a child has put the id of this process, which it had to ask for. */
    @Task("one.relay")
    public boolean relay() throws InterruptedException {
      try (var queue = warren.queue("pids", 1, Long.class)) {
        warren.pool().apply(TaskRef.of("one.feed", Void.class));
        return queue.take() == ProcessHandle.current().pid();
      }
    }

    @Task(value = "one.feed", isolation = Isolation.PROCESS)
    public void feed() throws InterruptedException {
      try (var queue = warren.queue("pids", 1, Long.class)) {
        queue.put(warren.pool().apply(TaskRef.of("one.parent", Long.class)));
      }
    }

    @Task("one.parent")
    public long parent() {
      return ProcessHandle.current().pid();
    }

    @Task(value = "one.pid", isolation = Isolation.PROCESS)
    public long pid() {
      return ProcessHandle.current().pid();
    }
  }
}
