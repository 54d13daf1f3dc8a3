package dev.warren.demo;

import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Tasks to try Warren with: two that take time, one of them with progress reports, one that fails,
 * and a durable one.
 */
@Component
final class DemoTasks {

  private static final Logger log = LoggerFactory.getLogger(DemoTasks.class);

  static final Duration LONGEST_SLEEP = Duration.ofDays(1);
  private static final int MOST_STEPS = 1_000_000;

  /**
   * {@code demo.sleep}: does nothing for a while.
   *
   * @param seconds how long, from 0 to one day; a fraction counts
   * @return {@code seconds}
   * @throws IllegalArgumentException if {@code seconds} is negative, not a number or too large
   * @throws InterruptedException as soon as the thread is interrupted
   */
  @Task("demo.sleep")
  public double sleep(double seconds) throws InterruptedException {
    requirePossible(seconds);
    Thread.sleep(Math.round(seconds * 1000));
    return seconds;
  }

  /**
   * {@code demo.progress}: does nothing in a number of steps, and reports its progress after each
   * step.
   *
   * @param steps how many, from 1 to 1,000,000
   * @param seconds how long all of them take, as for {@link #sleep}
   * @return {@code steps}
   * @throws IllegalArgumentException if either is out of its range
   * @throws InterruptedException as soon as the thread is interrupted
   */
  @Task("demo.progress")
  public int progress(int steps, double seconds, TaskContext context) throws InterruptedException {
    if (steps < 1 || steps > MOST_STEPS) {
      throw new IllegalArgumentException("steps must be from 1 to " + MOST_STEPS + ": " + steps);
    }
    requirePossible(seconds);
    log.info("Taking {} steps in {} s", steps, seconds);
    long start = System.nanoTime();
    for (int step = 1; step <= steps; step++) {
      long end = start + Math.round(seconds * 1e9 * step / steps);
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
      context.progress(step, steps);
    }
    return steps;
  }

  /**
   * {@code demo.approval}: a durable task that takes a step, waits for the signal {@code approval},
   * and takes another step.
   *
   * @param subject what is to be approved, for those who look at the task; may be left out
   * @return the signal's value
   */
  @Durable("demo.approval")
  public Object approval(Optional<Object> subject, TaskContext context) {
    context.step("request", String.class, () -> noted("Asked for an approval"));
    Object answer = context.awaitSignal("approval", Signal.of("approval", Object.class));
    context.step("record", String.class, () -> noted("Recorded the answer"));
    return answer;
  }

  /**
   * {@code demo.order}: a durable task with an undo. A {@code DEMO_DAYS} that is no number holds
   * it.
   */
  @Durable("demo.order")
  public String order(TaskContext context) {
    context.step("charge", String.class, () -> noted("Charged"));
    context.undoWith("refund", TaskRef.of("demo.refund", String.class).with());
    int days = Integer.parseInt(System.getenv().getOrDefault("DEMO_DAYS", "3"));
    context.awaitSignal("packed", Signal.of("packed", Boolean.class), Duration.ofDays(days));
    return context.step("ship", String.class, () -> noted("Shipped"));
  }

  /**
   * {@code demo.checkout}: a durable task with all that a time line shows. Its payment needs three
   * tries. It then waits for the signal {@code approval}, sleeps, and has a child for each parcel.
   *
   * @param parcels from 137 on, one child fails, and that holds the task
   */
  @Durable("demo.checkout")
  public int checkout(int parcels, TaskContext context) throws IOException {
    context.step("reserve", Object.class, () -> Map.of("parcels", parcels));
    context.step("charge", Object.class, () -> charge(context.attempt()));
    context.undoWith("refund", TaskRef.of("demo.refund", String.class).with());
    context.awaitSignal("approval", Signal.of("approval", Object.class));
    context.sleep("cool-off", Duration.ofSeconds(1));
    TaskRef<String> label = TaskRef.of("demo.label", String.class);
    return context
        .apply(
            "labels",
            Group.of(
                IntStream.rangeClosed(1, parcels).mapToObj(parcel -> label.with(parcel)).toList()))
        .size();
  }

  private static Object charge(int attempt) throws IOException {
    if (attempt < 3) {
      throw new IOException("the payment provider answered 502");
    }
    return Map.of("charge", "ch_4711");
  }

  /** {@code demo.label}: a child of {@code demo.checkout}. It fails for parcel 137. */
  @Task("demo.label")
  public String label(int parcel) {
    if (parcel == 137) {
      throw new IllegalArgumentException("parcel 137 has no postcode");
    }
    return "label-" + parcel + ".pdf";
  }

  /** {@code demo.refund}: the undo of {@code demo.order} and {@code demo.checkout}. */
  @Task("demo.refund")
  public String refund() {
    return noted("Refunded");
  }

  private static String noted(String text) {
    log.info("{}", text);
    return text;
  }

  private static void requirePossible(double seconds) {
    if (!(seconds >= 0 && seconds <= LONGEST_SLEEP.toSeconds())) {
      throw new IllegalArgumentException(
          "seconds must be from 0 to " + LONGEST_SLEEP.toSeconds() + ": " + seconds);
    }
  }

  /**
   * {@code demo.fail}: fails, to show how a failure reaches the caller.
   *
   * @param message what the failure says; may be left out
   * @throws IllegalStateException always
   */
  @Task("demo.fail")
  public void fail(Optional<String> message) {
    log.info("This task fails on purpose{}", message.map(": "::concat).orElse(""));
    throw new IllegalStateException(message.orElse("this task always fails"));
  }
}
