package dev.warren.it.model;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.it.model.Program.Kind;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tasks of all programs. Each returns the tick at which its run began. */
public class ModelTasks {
  static final TaskRef<Long> ECHO = TaskRef.of("m.echo", Long.class);
  static final Signal<Integer> GO = Signal.of("go", Integer.class);
  static final TaskRef<String> SIGN_UP = TaskRef.of("m.signUp", String.class);
  static final TaskRef<String> GREET = TaskRef.of("m.greet", String.class);
  static final Signal<String> NOTE = Signal.of("note", String.class);
  static final Signal<String> UNREAD = Signal.of("unread", String.class);

  private final Map<String, Journal> journals = new ConcurrentHashMap<>();
  private final JdbcTemplate jdbc;

  ModelTasks(DataSource source) {
    jdbc = new JdbcTemplate(source);
    jdbc.execute("create table effect (run bigint primary key)");
  }

  /** The first member of a workflow is a plain task. */
  static TaskRef<Long> of(Kind kind) {
    return TaskRef.of("m." + (kind == Kind.WORKFLOW ? Kind.PLAIN : kind), Long.class);
  }

  Journal journal(String program) {
    return journals.computeIfAbsent(program, Journal::new);
  }

  boolean hasCommitted(Journal.Run run) {
    return !jdbc.queryForList("select run from effect where run = ?", run.begin()).isEmpty();
  }

  @Task(value = "m.PLAIN", backoff = "30ms")
  public long plain(String program, int number, Object payload, TaskContext context) {
    return journal(program).run(number, payload, context, run -> {});
  }

  @Task(value = "m.ONCE", backoff = "30ms", once = true)
  public long once(String program, int number, Object payload, TaskContext context) {
    return journal(program)
        .run(number, payload, context, run -> jdbc.update("insert into effect values (?)", run));
  }

  @Task(value = "m.BATCH", backoff = "30ms")
  @Batch(size = 3, maxWait = "10ms")
  public List<Long> batch(
      String program, List<Integer> number, List<Object> payload, BatchContext batch) {
    List<Long> results = new ArrayList<>();
    for (TaskContext call : batch.calls()) {
      try {
        int place = results.size();
        results.add(plain(program, number.get(place), payload.get(place), call));
      } catch (IllegalStateException flaky) {
        batch.fail(results.size(), flaky);
        results.add(0L);
      }
    }
    return results;
  }

  @Durable(value = "m.DURABLE", tries = 1)
  @Task(backoff = "30ms")
  public long durable(String program, int number, Object payload, TaskContext context) {
    Long run = context.step("run", Long.class, () -> plain(program, number, payload, context));
    context.awaitSignal("wait", GO);
    if (journal(program).meetsItsBug(number)) {
      throw new NoSuchMethodError("a bug");
    }
    return context.apply("child", ECHO.with(run));
  }

  @Task("m.echo")
  public long echo(long value) {
    return value;
  }

  /** Leaves an address wherever a durable task can. */
  @Durable("m.signUp")
  public String signUp(String address, TaskContext steps) {
    steps.renamed("card", "wallet");
    steps.stepOnce("wallet", String.class, () -> address);
    steps.step("contract", String.class, () -> address.repeat(Site.BLOB_BYTES));
    steps.undoWith("farewell", GREET.with(address));
    steps.publish(TaskValue.of("owner", String.class), address);
    steps.append(TaskStream.of("news", String.class), address);
    steps.apply("welcome", GREET.with(address));
    throw new DoNotRetry(steps.awaitSignal("note", NOTE) + " has left");
  }

  @Task(value = "m.greet", once = true)
  public String greet(String address) {
    return address;
  }
}
