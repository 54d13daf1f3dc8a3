package dev.warren.it.journal;

import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.springframework.stereotype.Component;

/** Tasks that write down when they begin and when they end, and others to try faults with. */
@Component
class JournalTasks {

  /** Takes {@code millis}, and returns {@code key}. */
  @Task(Journal.TASK)
  public String work(String file, String key, long millis)
      throws IOException, InterruptedException {
    Journal journal = new Journal(Path.of(file));
    journal.begin(key);
    Thread.sleep(millis);
    journal.end(key);
    return key;
  }

  /** Takes {@code millis}, if that is not 0, and returns {@code key}. */
  @Task(Journal.NOTE)
  public String note(String file, String key, long millis)
      throws IOException, InterruptedException {
    new Journal(Path.of(file)).note(key);
    if (millis > 0) {
      Thread.sleep(millis);
    }
    return key;
  }

  /** Ends the JVM at once, as a bug in native code does. */
  @Task(Journal.KILL)
  public void kill(String file, String key) throws IOException {
    new Journal(Path.of(file)).begin(key);
    Runtime.getRuntime().halt(1);
  }

  /** Returns a text that may be longer than a message. */
  @Task(Journal.REPEAT)
  public String repeat(String text, int times) {
    return text.repeat(times);
  }

  /** Writes down that each call begins, and returns the size of its batch to each. */
  @Task(Journal.BATCH)
  @Batch(size = 20, maxWait = "200ms")
  public List<Integer> batch(String file, List<String> keys, long millis)
      throws IOException, InterruptedException {
    for (String key : keys) {
      note(file, key, 0);
    }
    Thread.sleep(millis);
    return Collections.nCopies(keys.size(), keys.size());
  }
}
