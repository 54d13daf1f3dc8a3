package dev.warren.benchmark;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Task;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/**
 * Compares how fast an application with {@code warren.embedded=true} drains a large backlog of
 * stored tasks and a small one. Small backlogs are timed before and after the large one, so that a
 * machine which changes its speed favours neither.
 *
 * <p>Arguments: {@code large} (200000), {@code small} (2000), {@code rounds} (20) of small backlogs
 * each time, {@code database} (a JDBC URL with its user; else a file of H2).
 */
@NullMarked
@EnableAutoConfiguration
public class DrainBenchmark {
  private static final TaskRef<Void> WAIT = TaskRef.of("wait", Void.class);
  private static final int BATCH = 1000;
  private static final int WARM_UP_TASKS = 150_000;

  private final Semaphore done = new Semaphore(0);
  private volatile CountDownLatch isFull = new CountDownLatch(0);

  /** Holds its slot until the backlog is complete. */
  @Task("wait")
  public void await(int number) throws InterruptedException {
    isFull.await();
    done.release();
  }

  /** Prints a table. */
  public static void main(String[] args) throws Exception {
    Arguments arguments = Arguments.of(List.of(args));
    try (ConfigurableApplicationContext application =
        SpringApplication.run(
            DrainBenchmark.class,
            "--spring.config.name=none",
            "--spring.main.web-application-type=none",
            "--spring.main.banner-mode=off",
            "--spring.flyway.enabled=false",
            "--spring.datasource.url="
                + arguments.text("database", "jdbc:h2:file:" + RunFolder.resolve("data")),
            "--logging.level.root=warn",
            "--warren.embedded=true",
            "--warren.console.enabled=false",
            "--warren.jdbc.enabled=false",
            "--warren.worker.concurrency=32")) {
      application
          .getBean(DrainBenchmark.class)
          .run(application.getBean(StoredTasks.class), arguments);
    } finally {
      FileSystemUtils.deleteRecursively(RunFolder.PATH);
    }
  }

  private void run(StoredTasks tasks, Arguments arguments) throws InterruptedException {
    int small = arguments.number("small", 2000);
    int large = arguments.number("large", 200_000);
    int rounds = arguments.number("rounds", 20);
    var _ = rate(tasks, small, WARM_UP_TASKS / small + 1);
    double before = rate(tasks, small, rounds);
    double ofLarge = rate(tasks, large, 1);
    double after = rate(tasks, small, rounds);
    System.out.println("| backlog | tasks a second |\n| --- | --- |");
    System.out.printf("| %,d, before | %,.0f |%n", small, before);
    System.out.printf("| %,d | %,.0f |%n", large, ofLarge);
    System.out.printf("| %,d, after | %,.0f |%n", small, after);
    System.out.printf(
        "%nThe large backlog has %.0f %% of the mean rate of the small ones.%n",
        100 * ofLarge / ((before + after) / 2));
  }

  /**
   * Returns the tasks a second at which backlogs of a size drain, without the time to fill them.
   */
  private double rate(StoredTasks tasks, int backlog, int rounds) throws InterruptedException {
    long nanos = 0;
    for (int round = 0; round < rounds; round++) {
      isFull = new CountDownLatch(1);
      for (int sent = 0; sent < backlog; sent += BATCH) {
        int end = Math.min(backlog, sent + BATCH);
        tasks.enqueueAll(IntStream.range(sent, end).mapToObj(WAIT::with).toList());
      }
      long began = System.nanoTime();
      isFull.countDown();
      if (!done.tryAcquire(backlog, 1, TimeUnit.HOURS)) {
        throw new IllegalStateException("the backlog does not drain");
      }
      nanos += System.nanoTime() - began;
    }
    return 1e9 * backlog * rounds / (double) nanos;
  }
}
