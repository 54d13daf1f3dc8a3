package dev.warren.it.upgrade;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.TaskInterceptor;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A user's stored tasks, which link against every release that has them. Each returns its tag, and
 * notes what it does in the {@link SiteJournal}.
 */
public class SiteTasks implements TaskInterceptor {

  static final TaskRef<String> JOURNEY = TaskRef.of("site.journey", String.class);
  static final TaskRef<String> APPROVAL = TaskRef.of("site.approval", String.class);
  static final TaskRef<String> TURN = TaskRef.of("site.turn", String.class);
  static final TaskRef<String> ONCE = TaskRef.of("site.once", String.class);
  static final Signal<String> APPROVED = Signal.of("approved", String.class);

  private final SiteJournal journal;
  private final boolean haltsAfterOnce;

  SiteTasks(JdbcTemplate jdbc, Environment settings) {
    this.journal = new SiteJournal(jdbc, settings.getProperty("site.side", "new"));
    this.haltsAfterOnce = settings.containsProperty("site.halt-after-once");
  }

  /** Has four runs, which may each be on another worker: a sleep, a retry and a child part them. */
  @Durable(value = "site.journey", backoff = "100ms")
  public String journey(String tag, long sleepSeconds, TaskContext context) {
    context.step("before", () -> journal.note(tag, "before"));
    context.stepOnce("booked", Integer.class, () -> journal.note(tag, "booked"));
    context.sleep("sleep", Duration.ofSeconds(sleepSeconds));
    context.step(
        "pay",
        () -> {
          if (journal.note(tag, "pay", context.idempotencyKey()) == 1) {
            throw new IllegalStateException("the first payment fails");
          }
        });
    String result = context.apply("child", TURN.with(tag));
    context.step("after", () -> journal.note(tag, "after"));
    return result;
  }

  /** Waits for a signal. */
  @Durable("site.approval")
  public String approval(String tag, TaskContext context) {
    context.step("before", () -> journal.note(tag, "before"));
    String result = context.awaitSignal("approval", APPROVED);
    context.step("after", () -> journal.note(tag, "after"));
    return result;
  }

  /** Stays in its step until the journal has a second effect of its tag. */
  @Durable("site.long-step")
  public String longStep(String tag, TaskContext context) {
    return context.step(
        "long",
        String.class,
        () -> {
          journal.note(tag, "begin");
          while (journal.count("effect where tag = '" + tag + "'") < 2) {
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
          }
          return tag;
        });
  }

  /** Lasts long enough for an overlap to show. */
  @Task("site.turn")
  public String turn(String tag) throws InterruptedException {
    journal.note(tag, "begin");
    Thread.sleep(20);
    journal.note(tag, "end");
    return tag;
  }

  /** Is delivered twice, because of {@link #around}. */
  @Task(value = "site.once", once = true)
  public String once(String tag) {
    journal.note(tag, "once");
    return tag;
  }

  /** Loses the first result of {@link #once} after its commit, so that the marker must serve. */
  @Override
  public @Nullable Object around(TaskContext context, Callable<@Nullable Object> next)
      throws Exception {
    Object result = next.call();
    if (context.name().equals(ONCE.name()) && journal.note(context.id(), "delivered") == 1) {
      if (haltsAfterOnce) {
        Runtime.getRuntime().halt(0);
      }
      throw new IllegalStateException("the first result is lost");
    }
    return result;
  }
}
