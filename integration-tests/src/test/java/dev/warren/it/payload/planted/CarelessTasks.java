package dev.warren.it.payload.planted;

import dev.warren.Secret;
import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.PythonException;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Tasks that quote each secret that they get, in an error or in their log. */
@Component
public class CarelessTasks {
  /** The beginning of each secret. */
  public static final String SECRET = "xyzzy-";

  /** The beginning of each line that these tasks write to the worker's own log. */
  public static final String OWN_LINE = "careless line";

  public static final Signal<Card> PAID = Signal.of("paid", Card.class);
  public static final TaskRef<Object> FAIL = TaskRef.of("careless.fail", Object.class);
  public static final TaskRef<Card> ISSUE = TaskRef.of("careless.issue", Card.class);
  public static final TaskRef<Object> SAGA = TaskRef.of("careless.saga", Object.class);

  /** A value with a secret part. */
  public record Card(String holder, @Secret String number) {}

  @Task("careless.fail")
  public void fail(Object order, @Secret String pin) {
    LoggerFactory.getLogger("payments").warn("{} {}", OWN_LINE, pin);
    throw new IllegalStateException("wrong pin " + pin);
  }

  @Task(value = "careless.dead", maxRetries = 1, backoff = "10ms")
  public void dead(Object order, @Secret String pin) {
    fail(order, pin);
  }

  @Task("careless.python")
  public void failInPython(@Secret String pin) {
    throw new PythonException("builtins.ValueError", pin);
  }

  @Task(value = "careless.keyed", key = "account")
  public void keyed(@Secret String account) {}

  @Task("careless.issue")
  public Card issue(String holder) {
    return new Card(holder, SECRET + "result");
  }

  /** Fails unless it gets 1 April 2030. */
  @Task("careless.dated")
  public void dated(String order, LocalDate day) {
    if (!day.equals(LocalDate.of(2030, 4, 1))) {
      throw new IllegalStateException("another day");
    }
  }

  @Durable(value = "careless.counted", failOn = IllegalStateException.class)
  public void counted(String order, @Secret String pin, TaskContext steps) {
    throw new IllegalStateException("drawn " + steps.step("draw", UUID.class, UUID::randomUUID));
  }

  @Durable(value = "careless.saga", failOn = RuntimeException.class)
  public void saga(String order, @Secret String pin, TaskContext steps) {
    Card loaded = steps.step("load", Card.class, () -> new Card(order, SECRET + "step"));
    steps.undoWith("refund", FAIL.with(order, SECRET + "undo"));
    Card issued = steps.apply("issue", ISSUE.with(order));
    Card early = steps.awaitSignal("early", PAID);
    Card fromJava = steps.awaitSignal("java", PAID);
    Card late = steps.awaitSignal("late", PAID);
    List<String> all =
        List.of(
            pin,
            loaded.number(),
            issued.number(),
            early.number(),
            fromJava.number(),
            late.number());
    CompletableFuture.runAsync(
            () ->
                steps.step(
                    "elsewhere",
                    () -> {
                      throw new IllegalStateException("declined " + all);
                    }),
            code -> new Thread(code).start())
        .exceptionally(declined -> null)
        .join();
    LoggerFactory.getLogger("payments").warn("{} {}", OWN_LINE, all);
    steps.step(
        "charge",
        () -> {
          throw new IllegalStateException("declined " + all);
        });
  }
}
