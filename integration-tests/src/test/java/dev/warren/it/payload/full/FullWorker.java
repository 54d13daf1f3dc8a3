package dev.warren.it.payload.full;

import dev.warren.it.payload.app.TextTasks;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/** The common tasks, and those that need a child process or a database. */
@SpringBootApplication
@Import(TextTasks.class)
public class FullWorker {

  public static void main(String[] args) {
    SpringApplication.run(FullWorker.class, args);
  }

  @Task(value = "inChild", isolation = Isolation.PROCESS)
  public String inChild(String text) {
    return text + ProcessHandle.current().pid();
  }

  @Task(value = "once", once = true)
  public String once(String text) {
    return text + UUID.randomUUID();
  }
}
