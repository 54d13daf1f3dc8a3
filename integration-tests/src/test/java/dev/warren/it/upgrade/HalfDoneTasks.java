package dev.warren.it.upgrade;

import dev.warren.ResultStream;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.worker.Durable;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Like {@link SiteTasks}, for held tasks, maps, streams and values. The old side does half of each
 * task, and the new side the rest.
 */
@ConditionalOnClass(name = "dev.warren.StoredMap")
public class HalfDoneTasks {

  static final TaskStream<String> WORDS = TaskStream.of("words", String.class);
  static final TaskValue<String> TAG = TaskValue.of("tag", String.class);

  private static final TaskRef<String> ITEM = TaskRef.of("site.item", String.class);

  private final SiteJournal journal;
  private final StoredTasks tasks;

  HalfDoneTasks(JdbcTemplate jdbc, Environment settings, StoredTasks tasks) {
    this.journal = new SiteJournal(jdbc, settings.getProperty("site.side", "new"));
    this.tasks = tasks;
  }

  /** Meets a bug on the old side, which holds it. */
  @Durable("site.held")
  public String held(String tag, TaskContext context) {
    context.step("before", () -> journal.note(tag, "before"));
    if (journal.side().equals("old")) {
      throw new NullPointerException("a bug of the old side");
    }
    context.step("after", () -> journal.note(tag, "after"));
    return tag;
  }

  /** Writes to a stream before and after a signal. */
  @Durable("site.streamed")
  public String streamed(String tag, TaskContext context) {
    context.step("value", () -> context.publish(TAG, tag));
    context.step("before", () -> say(tag, "before", context));
    String result = context.awaitSignal("approval", SiteTasks.APPROVED);
    context.step("after", () -> say(tag, "after", context));
    return result;
  }

  private void say(String tag, String word, TaskContext context) {
    context.append(WORDS, word);
    journal.note(tag, word);
  }

  /** Awaits a map of two items, and returns its tag only if both results are right. */
  @Durable("site.mapped")
  public String mapped(String tag, long waitSeconds, TaskContext context) {
    List<String> items = List.of("before", "after");
    String id =
        context.step(
            "store", String.class, () -> tasks.map(ITEM.with(tag, waitSeconds), items).id());
    context.apply("items", StoredMap.end(id));
    try (ResultStream<String> results = tasks.findMap(id, ITEM).orElseThrow().results()) {
      List<String> found = List.of(results.next(), results.next());
      return found.equals(items) ? tag : found.toString();
    }
  }

  /** Leaves the second item to the new side. */
  @Task("site.item")
  public String item(String tag, long waitSeconds, String word) {
    if (word.equals("after") && journal.side().equals("old")) {
      throw Snooze.of(Duration.ofSeconds(waitSeconds));
    }
    journal.note(tag, word);
    return word;
  }
}
