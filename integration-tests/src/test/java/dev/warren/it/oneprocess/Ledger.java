package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.linesOf;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tasks that write the begin and the end of each run to a file, which outlives their processes and
 * needs no database. Each returns the id of its run.
 */
@NullMarked
@ConditionalOnProperty("ledger")
public class Ledger {
  static final long NEVER = Long.MAX_VALUE;
  private static final TaskRef<Void> FOLLOWER = TaskRef.of("ledger.follower", Void.class);

  /** One run of a task's code. Its times are milliseconds since 1970. */
  record Run(String id, String tag, long pid, long begin, long end, boolean isComplete) {}

  private final String file;
  private final JdbcTemplate jdbc;
  private final StoredTasks tasks;

  Ledger(@Value("${ledger}") String file, JdbcTemplate jdbc, StoredTasks tasks) {
    this.file = file;
    this.jdbc = jdbc;
    this.tasks = tasks;
  }

  /** Returns the runs in the order of their begins. */
  static List<Run> read(Path file) {
    Map<String, Run> runs = new LinkedHashMap<>();
    for (String line : linesOf(file.toFile(), StandardCharsets.UTF_8)) {
      String[] words = line.split(" ", -1);
      long time = Long.parseLong(words[3]);
      runs.merge(
          words[0],
          new Run(words[0], words[1], Long.parseLong(words[2]), time, NEVER, false),
          (run, end) ->
              new Run(run.id, run.tag, run.pid, run.begin, time, words[4].equals("complete")));
    }
    return List.copyOf(runs.values());
  }

  /** Returns early when it is interrupted. */
  @Task("ledger.plain")
  public String plain(String tag, long millis) {
    String run = UUID.randomUUID().toString();
    write(run, tag, "begin");
    try {
      Thread.sleep(millis);
      write(run, tag, "complete");
    } catch (InterruptedException e) {
      write(run, tag, "interrupted");
    }
    return run;
  }

  /** Has no retries, so each fault that fails it shows. Its follower leaves through the outbox. */
  @Task(value = "ledger.once", once = true)
  public String once(String tag, long millis) {
    String run = plain(tag, millis);
    insertEffect(run, "once");
    tasks.enqueue(FOLLOWER.with(run));
    return run;
  }

  @Task(value = "ledger.follower", once = true)
  public void follow(String run) {
    insertEffect(run, "follower");
  }

  /** A socketTimeout in the URL would also cover the statements that Warren has to bound itself. */
  private void insertEffect(String run, String what) {
    setNetworkTimeout(10_000);
    jdbc.update("insert into effect values (?, ?)", run, what);
    setNetworkTimeout(0);
  }

  private void setNetworkTimeout(int millis) {
    jdbc.execute(
        (ConnectionCallback<Boolean>)
            connection -> {
              connection.setNetworkTimeout(Runnable::run, millis);
              return true;
            });
  }

  @Durable("ledger.steps")
  public String steps(String tag, long millis, TaskContext context) {
    String run = context.step("work", String.class, () -> plain(tag, millis));
    context.sleep("sleep", Duration.ofMillis(millis));
    return run;
  }

  /** An interrupt does not close this stream, as it would a channel. */
  private void write(String run, String tag, String what) {
    String line =
        "%s %s %d %d %s\n"
            .formatted(run, tag, ProcessHandle.current().pid(), System.currentTimeMillis(), what);
    try (FileOutputStream out = new FileOutputStream(file, true)) {
      out.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
