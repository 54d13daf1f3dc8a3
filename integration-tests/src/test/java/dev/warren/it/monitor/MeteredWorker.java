package dev.warren.it.monitor;

import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A worker whose tasks end in each way that a meter counts. */
@SpringBootApplication
public class MeteredWorker {

  /** Starts the worker. */
  public static void main(String[] args) {
    SpringApplication.run(MeteredWorker.class, args);
  }

  /** Returns its argument. */
  @Durable("metered.bug")
  public void bug() {
    throw new IllegalStateException("this holds the task");
  }

  @Task("metered.echo")
  public String echo(String text) {
    return text;
  }

  /** Is run by a schedule. */
  @Task("metered.tick")
  public void tick() {}

  /** Fails twice. */
  @Task(value = "metered.fail", maxRetries = 1, backoff = "10ms")
  public void fail(TaskContext context) throws IOException {
    throw new IOException("attempt " + context.attempt());
  }

  /** Ends the first worker that runs it. */
  @Task("metered.halt")
  public void halt(String mark) throws IOException {
    if (!Files.exists(Path.of(mark))) {
      Files.createFile(Path.of(mark));
      Runtime.getRuntime().halt(9);
    }
  }
}
