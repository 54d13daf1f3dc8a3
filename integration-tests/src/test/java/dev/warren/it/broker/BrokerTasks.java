package dev.warren.it.broker;

import dev.warren.TaskRef;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** The tasks of this package's tests, whose workers run in the tests' JVM. */
@Component
public class BrokerTasks {

  static final TaskRef<Integer> LENGTH = TaskRef.of("length", Integer.class);
  static final TaskRef<String> TEXT = TaskRef.of("text", String.class);
  static final TaskRef<String> PRIORITY = TaskRef.of("priority", String.class);
  static final TaskRef<String> NOTE = TaskRef.of("note", String.class);

  /** What {@link #note} has begun with. */
  static final List<String> NOTES = new CopyOnWriteArrayList<>();

  @Task("length")
  public int length(String text) {
    return text.length();
  }

  @Task("text")
  public String text(int length) {
    return "x".repeat(length);
  }

  @Task("priority")
  public String priority(TaskContext context) {
    return String.valueOf(context.priority());
  }

  @Task("note")
  public String note(String note, int seconds) throws InterruptedException {
    NOTES.add(note);
    Thread.sleep(seconds * 1_000L);
    return note;
  }
}
