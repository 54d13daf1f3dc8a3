package dev.warren.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.test.WarrenProbe;
import dev.warren.test.WarrenTest;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Measures what the test kit adds to a test. {@code benchmark/run kit} runs it; a build does not.
 */
@WarrenTest
@SpringBootTest(
    classes = KitBenchmark.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {"spring.config.name=none", "logging.level.root=warn"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KitBenchmark {
  private static final int ROUNDS = 31;
  private static final int MONTHS = 120;
  private static final TaskRef<Integer> ECHO = TaskRef.of("echo", Integer.class);

  private final List<Double> resets = new ArrayList<>();
  private final List<String> rows = new ArrayList<>();
  private long lastEnd;

  static class Tasks {
    @Task("echo")
    public int echo(int value) {
      return value;
    }

    @Durable("subscription")
    public void subscription(TaskContext c) {
      for (int month = 0; month < MONTHS; month++) {
        c.step("bill-" + month, String.class, () -> "paid");
        c.sleep("month-" + month, Duration.ofDays(30));
      }
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Tasks.class)
  static class Application {}

  @RepeatedTest(ROUNDS + 1)
  void betweenTwoTestsOfAnApplication(WarrenProbe probe) throws Exception {
    if (lastEnd != 0) {
      resets.add(millisSince(lastEnd));
    }
    runATask(probe);
    lastEnd = System.nanoTime();
  }

  @Test
  void withoutSpring() throws Exception {
    List<Double> setUps = new ArrayList<>();
    List<Double> tasks = new ArrayList<>();
    for (int round = 0; round <= ROUNDS; round++) {
      long start = System.nanoTime();
      double task;
      try (WarrenProbe probe = WarrenProbe.of(new Tasks())) {
        task = runATask(probe);
      }
      if (round > 0) {
        setUps.add(millisSince(start) - task);
        tasks.add(task);
      }
    }
    add("starting and closing a probe without Spring", setUps);
    add("a stored task, until its result", tasks);
  }

  @Test
  void tenYears(WarrenProbe probe) {
    StoredTasks tasks = probe.warren().stored();
    List<Double> rounds = new ArrayList<>();
    for (int round = 0; round < 3; round++) {
      long start = System.nanoTime();
      TaskId<Object> id = tasks.enqueue(TaskRef.of("subscription", Object.class).with());
      probe.advance(Duration.ofDays(30L * MONTHS));
      rounds.add(millisSince(start));
      assertThat(tasks.result(id).isSuccessful()).isTrue();
    }
    add("ten years of monthly steps", rounds);
  }

  @AfterAll
  void print() {
    add("between two tests with @WarrenTest", resets);
    System.out.printf("%n| | ms |%n| --- | --- |%n");
    rows.forEach(System.out::println);
  }

  private static double runATask(WarrenProbe probe) throws InterruptedException {
    long start = System.nanoTime();
    StoredTasks tasks = probe.warren().stored();
    assertThat(tasks.result(tasks.enqueue(ECHO.with(7))).get()).isEqualTo(7);
    return millisSince(start);
  }

  private void add(String what, List<Double> millis) {
    rows.add(
        "| %s | %s |"
            .formatted(
                what,
                Report.spread("%.0f", millis.stream().mapToDouble(Double::doubleValue).toArray())));
  }

  private static double millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e6;
  }
}
