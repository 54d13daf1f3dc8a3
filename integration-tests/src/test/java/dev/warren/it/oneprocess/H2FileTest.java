package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.LogLines;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The application has a file of H2, with the URL that the manual advises. */
@Tag(Ci.IN_PROCESS)
class H2FileTest {
  static class Imports {
    private final JdbcTemplate jdbc;

    Imports(DataSource source) {
      jdbc = new JdbcTemplate(source);
    }

    @Task("import")
    public void run(TaskContext context) {
      jdbc.update("insert into effect values ('import', 'began')");
      while (!context.isCancelled()) {
        jdbc.update("insert into effect values ('import', 'row')");
        LockSupport.parkNanos(2_000_000);
      }
      jdbc.update("insert into effect values ('import', 'ended')");
    }
  }

  @Test
  void aTaskThatIsCancelledWhileItWritesLeavesTheFileOpen(@TempDir Path folder) throws Exception {
    try (Instance one =
        new Instance("jdbc:h2:file:" + folder + "/app;WRITE_DELAY=0").start(Imports.class)) {
      TaskId<Void> id = one.tasks().enqueue(TaskRef.of("import", Void.class).with());
      one.awaitEffects("import", "began", 1);
      one.tasks().cancel(id);
      Deadline.await(
          "the task has ended", Deadline.TASK, () -> one.status(id).state().isFinished());

      assertThat(one.result(one.tasks().enqueue(Chores.ONCE.with("later")))).isEqualTo("later");
      assertThat(folder.resolve("app-warren.mv.db")).exists();
    }
  }

  @Test
  void aTransactionThatIsInterruptedBeforeItsCommitKeepsAllItsRows(@TempDir Path folder) {
    try (LogLines log = new LogLines("dev.warren.jdbc");
        Instance one =
            new Instance("jdbc:h2:file:" + folder + "/app;WRITE_DELAY=0").startWithoutEngine()) {
      one.jdbc.execute("create table line (n int primary key)");
      try {
        one.transaction.executeWithoutResult(open -> {
          one.jdbc.update("insert into line select x from system_range(1, 5000)");
          Thread.currentThread().interrupt();
        });
      } finally {
        Thread.interrupted();
      }

      assertThat(one.jdbc.queryForObject("select count(*) from line", Integer.class))
          .isEqualTo(5000);
      assertThat(log.all.toString()).doesNotContain("interrupt");
    }
  }

  /** H2 calls its function in the task's thread. */
  public static class Queries {
    static final BlockingQueue<Boolean> SEEN = new LinkedBlockingQueue<>();

    private final JdbcTemplate jdbc;

    Queries(DataSource source) {
      jdbc = new JdbcTemplate(source);
    }

    public static boolean isInterruptedInH2() {
      SEEN.add(Thread.currentThread().isInterrupted());
      Deadline.await("the task is asked to end", Deadline.TASK, TaskContext.current()::isCancelled);
      return Thread.currentThread().isInterrupted();
    }

    @Task("query")
    public void run() {
      jdbc.execute("create alias probe for '" + getClass().getName() + ".isInterruptedInH2'");
      SEEN.add(Boolean.TRUE.equals(jdbc.queryForObject("call probe()", Boolean.class)));
      jdbc.execute("call probe()");
      SEEN.add(Thread.currentThread().isInterrupted());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "time limit", "stop"})
  void anInterruptReachesTheTaskButNotH2(String cause, @TempDir Path folder) throws Exception {
    Queries.SEEN.clear();
    try (Instance one =
        new Instance("jdbc:h2:file:" + folder + "/app;WRITE_DELAY=0").start(Queries.class)) {
      TaskCall<Void> call = TaskRef.of("query", Void.class).with();
      TaskId<Void> id =
          one.tasks()
              .enqueue(
                  cause.equals("time limit") ? call.softTimeLimit(Duration.ofSeconds(2)) : call);
      assertThat(seen()).as("at first").isFalse();

      if (cause.equals("cancel")) {
        one.tasks().cancel(id);
      } else if (cause.equals("stop")) {
        one.stop();
      }

      assertThat(seen()).as("in the running statement").isFalse();
      assertThat(seen()).as("in the next statement").isFalse();
      assertThat(seen()).as("in the task").isTrue();
    }
  }

  private static @Nullable Boolean seen() throws InterruptedException {
    return Queries.SEEN.poll(Deadline.TASK.toSeconds(), TimeUnit.SECONDS);
  }
}
