package dev.warren.it.durable;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.TaskStream;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.stereotype.Component;

/**
 * A durable task with five steps, a sleep, a signal, children and two undo calls, which writes its
 * own journal. A line has a word, the task's number, and more.
 */
@Component
class Saga {
  static final TaskRef<String> RUN = TaskRef.of("saga.run", String.class);
  static final Signal<Integer> GO = Signal.of("go", Integer.class);
  private static final TaskRef<String> NOTE = TaskRef.of("saga.note", String.class);
  static final String HALT = "saga.halt";
  static final String TALK = "saga.talk";
  static final TaskStream<String> SAID = TaskStream.of("said", String.class);
  static final int CHUNKS = 6_000;
  static final TaskRef<Object> PAY = TaskRef.of("saga.pay", Object.class);
  static final String LARGE = "saga.large";

  /** Every fifth task fails at its end. */
  static boolean fails(int number) {
    return number % 5 == 0;
  }

  @Durable("saga.run")
  public String run(String journal, int number, TaskContext c) throws Exception {
    String run = number + " " + UUID.randomUUID();
    write(journal, "run " + run + " " + c.attempt());
    StringBuilder values = new StringBuilder(step(journal, run, "a", c));
    c.undoWith("first", NOTE.with(journal, "undo " + number + " first"));
    values.append(step(journal, run, "b", c));
    c.sleep("nap", Duration.ofMillis(300));
    values.append(step(journal, run, "c", c));
    c.undoWith("second", NOTE.with(journal, "undo " + number + " second"));
    values.append(c.awaitSignal("go", GO));
    values.append(step(journal, run, "d", c));
    List<String> children =
        c.apply(
            "children",
            Group.of(NOTE.with(journal, "child " + number), NOTE.with(journal, "child " + number)));
    write(journal, "saw " + run + " children " + String.join("", children));
    values.append(step(journal, run, "e", c));
    if (fails(number)) {
      throw new DoNotRetry("as planned");
    }
    return values.toString();
  }

  private static String step(String journal, String run, String name, TaskContext c)
      throws Exception {
    String value =
        c.step(
            name,
            String.class,
            () -> {
              write(journal, "begin " + run + " " + name);
              Thread.sleep(10);
              return UUID.randomUUID().toString();
            });
    write(journal, "saw " + run + " " + name + " " + value);
    return value;
  }

  @Task(value = "saga.note", maxRetries = 20, backoff = "100ms")
  public String note(String journal, String line) throws IOException {
    write(journal, line);
    return UUID.randomUUID().toString();
  }

  /**
   * Ends its process after each of three steps: as often as a task may lose its worker without one.
   */
  @Durable(HALT)
  @Task(isolation = Isolation.PROCESS)
  public int halt(String journal, TaskContext c) throws IOException {
    for (int i = 0; i < 3; i++) {
      AtomicBoolean isNew = new AtomicBoolean();
      String name = "step-" + i;
      c.step(
          name,
          () -> {
            write(journal, name);
            isNew.set(true);
          });
      if (isNew.get()) {
        Runtime.getRuntime().halt(1);
      }
    }
    return c.attempt();
  }

  /** Its first run stays between a step and its undo call. */
  @Durable("saga.pay")
  @Task(isolation = Isolation.PROCESS)
  public void pay(String journal, TaskContext c) throws Exception {
    c.step("charge", () -> write(journal, "charge"));
    if (!Files.readString(Path.of(journal)).contains("pause")) {
      write(journal, "pause");
      Thread.sleep(Long.MAX_VALUE);
    }
    c.undoWith("refund", NOTE.with(journal, "refund"));
    c.step("ship", () -> write(journal, "ship"));
  }

  /** Resumes with steps that no one message of a small broker holds. */
  @Durable(LARGE)
  @Task(isolation = Isolation.PROCESS)
  public int large(TaskContext c) {
    int length = c.step("largest", String.class, () -> "x".repeat(250_000)).length();
    for (int i = 0; i < 6; i++) {
      length += c.step("page-" + i, String.class, () -> "\"".repeat(100_000)).length();
    }
    c.sleep("nap", Duration.ofMillis(10));
    return length;
  }

  /** Says more than one message holds. Its first process ends before the task does. */
  @Task(value = TALK, isolation = Isolation.PROCESS)
  public void talk(TaskContext c) {
    for (int i = 0; i < CHUNKS; i++) {
      c.append(SAID, i + "\"".repeat(i % 1000 == 0 ? 60_000 : 1));
    }
    if (c.attempt() == 1) {
      Runtime.getRuntime().halt(1);
    }
  }

  private static void write(String journal, String line) throws IOException {
    Files.writeString(
        Path.of(journal), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
