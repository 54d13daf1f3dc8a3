package dev.warren.it.upgrade;

import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** A user's tasks, which link against every release. */
@Component
public class UserTasks {

  private final String journal;

  /** Takes the file in which each run of {@link #mark} leaves a line; empty for none. */
  public UserTasks(@Value("${journal:}") String journal) {
    this.journal = journal;
  }

  /** Returns its argument, and notes the run. */
  @Task("user.mark")
  public String mark(String tag) throws IOException {
    if (!journal.isEmpty()) {
      Files.writeString(
          Path.of(journal), tag + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
    return tag;
  }

  /** As {@link #mark}, after a while. */
  @Task("user.slow")
  public String slow(String tag, long millis) throws IOException, InterruptedException {
    Thread.sleep(millis);
    return mark(tag);
  }

  /** As {@link #mark}, at the second attempt. */
  @Task(value = "user.flaky", maxRetries = 1, backoff = "1s")
  public String flaky(String tag, TaskContext context) throws IOException {
    if (context.attempt() == 1) {
      throw new IllegalStateException("not yet");
    }
    return mark(tag);
  }

  /** Ends as a dead letter. */
  @Task(value = "user.fail", maxRetries = 1, backoff = "100ms")
  public void fail() {
    throw new IllegalArgumentException("never");
  }
}
