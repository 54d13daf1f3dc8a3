package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
        new Instance("jdbc:h2:async:" + folder + "/app;WRITE_DELAY=0").start(Imports.class)) {
      TaskId<Void> id = one.tasks().enqueue(TaskRef.of("import", Void.class).with());
      one.awaitEffects("import", "began", 1);
      one.tasks().cancel(id);
      Deadline.await(
          "the task has ended", Deadline.TASK, () -> one.status(id).state().isFinished());

      assertThat(one.result(one.tasks().enqueue(Chores.ONCE.with("later")))).isEqualTo("later");
      assertThat(folder.resolve("app-warren.mv.db")).exists();
    }
  }
}
