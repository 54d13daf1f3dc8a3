package dev.warren.it.celery;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.TaskRef;
import dev.warren.it.journal.Journal;
import dev.warren.worker.Batch;
import dev.warren.worker.PythonException;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Tasks for other languages' clients. */
@Component
class InteropTasks {

  /** Returns when it began, after a pause. */
  @Task("t.turn")
  public long turn(long millis) throws InterruptedException {
    long began = System.nanoTime();
    Thread.sleep(millis);
    return began;
  }

  @Task("t.add")
  public int add(int a, int b) {
    return a + b;
  }

  /** Runs only with three calls, and tells each the sum of all. */
  @Task("t.part")
  @Batch(size = 3, maxWait = "1m")
  public List<String> part(List<Integer> part) {
    int sum = part.stream().mapToInt(one -> one).sum();
    return part.stream().map(one -> one + " of " + sum).toList();
  }

  @Task("t.echo")
  public @Nullable JsonNode echo(@Nullable JsonNode value) {
    return value;
  }

  @Task("t.fail")
  public void fail(String message) {
    throw new IllegalStateException(message);
  }

  /** What kombu writes with a type arrives as Java's. */
  @Task("t.typed")
  public List<String> typed(Instant timestamp, UUID id, BigDecimal price, byte[] bytes) {
    return Arrays.asList(
        timestamp.toString(),
        id.toString(),
        price.toPlainString(),
        new String(bytes, StandardCharsets.UTF_8));
  }

  @Task("t.sleep")
  public double sleep(double seconds) throws InterruptedException {
    Thread.sleep(Math.round(seconds * 1_000));
    return seconds;
  }

  /** As Python's task of this name: tells who runs it. */
  @Task("p.who")
  public String who(double seconds) throws InterruptedException {
    sleep(seconds);
    return "java";
  }

  /** Writes down that it runs, and takes its time. */
  @Task("t.noteAndSleep")
  public double noteAndSleep(String file, String key, double seconds)
      throws IOException, InterruptedException {
    noteOnly(file, key);
    return sleep(seconds);
  }

  /** Writes down that it runs. */
  @Task("t.note")
  public String note(String any, String file, String key) throws IOException {
    Journal.at(file).begin(key);
    return any;
  }

  /** As note, but gets nothing from the task before it. */
  @Task("t.noteOnly")
  public String noteOnly(String file, String key) throws IOException {
    Journal.at(file).begin(key);
    return key;
  }

  /** What it knows of itself. */
  @Task("t.headers")
  public Map<String, @Nullable Object> headers(@Nullable JsonNode any, TaskContext context) {
    Map<String, @Nullable Object> known = new HashMap<>(context.headers());
    known.put("root_id", context.rootId());
    known.put("parent_id", context.parentId());
    known.put("group", context.groupId());
    known.put("group_index", context.groupIndex());
    known.put("priority", context.priority());
    return known;
  }

  /** As Python's {@code self.replace}. */
  @Task("t.replaced")
  public int replaced(int a, TaskContext context) {
    TaskRef<Integer> add = TaskRef.of("t.add", Integer.class);
    return context.replaceWith(Chain.of(add.with(a, 1)).then(add.with(10)));
  }

  /** As Python's {@code self.replace} with a group. */
  @Task("t.replacedByGroup")
  public List<Integer> replacedByGroup(int a, TaskContext context) {
    TaskRef<Integer> add = TaskRef.of("t.add", Integer.class);
    return context.replaceWith(Group.of(add.with(a, 1), add.with(a, 2)));
  }

  /** Succeeds in Python only, when it is retried. */
  @Task(value = "p.flaky", maxRetries = 3, backoff = "2s")
  public int flakyInPython() {
    throw new IllegalStateException("once more");
  }

  /** Fails as a caller in Python wants it. */
  @Task("t.failAs")
  public void failAs(String type, List<Object> arguments) {
    throw new PythonException(type, arguments.toArray());
  }

  /** Fails the first time, and is retried. */
  @Task(value = "t.flaky", maxRetries = 3, backoff = "100ms")
  public int flaky(TaskContext context) {
    if (context.attempt() == 1) {
      throw new IllegalStateException("once more");
    }
    return context.attempt();
  }
}
