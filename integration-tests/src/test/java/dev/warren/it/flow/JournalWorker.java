package dev.warren.it.flow;

import dev.warren.worker.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A worker as a process, whose task appends a line to a shared file at its begin and its end. */
@EnableAutoConfiguration
public class JournalWorker {

  public static void main(String[] args) {
    SpringApplication.run(JournalWorker.class, args);
  }

  /** Does not end while the file {@code hold} lies beside the journal. */
  @Task("f.journal")
  public void run(String file, String key, int number) throws IOException, InterruptedException {
    String run =
        "%s %d %s %d%n".formatted(key, number, UUID.randomUUID(), ProcessHandle.current().pid());
    Files.writeString(Path.of(file), "begin " + run, StandardOpenOption.APPEND);
    Thread.sleep(40);
    Path hold = Path.of(file).resolveSibling("hold");
    if (Files.exists(hold)) {
      Files.writeString(Path.of(file), "held " + run, StandardOpenOption.APPEND);
      while (Files.exists(hold)) {
        Thread.sleep(20);
      }
    }
    Files.writeString(Path.of(file), "end " + run, StandardOpenOption.APPEND);
  }
}
