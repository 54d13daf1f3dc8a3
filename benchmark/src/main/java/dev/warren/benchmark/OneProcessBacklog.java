package dev.warren.benchmark;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Task;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/**
 * Measures the heap of an application with {@code warren.embedded=true} while a backlog of stored
 * tasks grows, and while it begins to drain. {@code benchmark/run one-process} gives it the
 * libraries of the example shop.
 *
 * <p>Arguments: {@code items} (1000000), {@code drained} (100000), {@code postgres} (a JDBC URL;
 * else a file of H2).
 */
@EnableAutoConfiguration
public class OneProcessBacklog {
  private static final TaskRef<Void> WAIT = TaskRef.of("wait", Void.class);
  private static final int PARTS = 10;
  private static final int BATCH = 1000;

  private final CountDownLatch isFull = new CountDownLatch(1);
  private final Semaphore done = new Semaphore(0);

  /** Holds its slot until the backlog is complete. */
  @Task("wait")
  public void await(int number) throws InterruptedException {
    isFull.await();
    done.release();
  }

  /** Prints a table. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Arguments arguments = Arguments.of(List.of(args));
    int items = arguments.number("items", 1_000_000);
    try (ConfigurableApplicationContext application =
        SpringApplication.run(
            OneProcessBacklog.class,
            "--spring.config.name=none",
            "--spring.main.web-application-type=none",
            "--spring.main.banner-mode=off",
            "--spring.flyway.enabled=false",
            "--spring.datasource.url="
                + arguments.text("postgres", "jdbc:h2:file:" + RunFolder.resolve("data")),
            "--logging.level.root=error",
            "--warren.embedded=true",
            "--warren.console.enabled=false",
            "--warren.jdbc.enabled=false",
            "--warren.producer.max-tasks=" + 2L * items)) {
      application
          .getBean(OneProcessBacklog.class)
          .run(
              application.getBean(StoredTasks.class),
              items,
              Math.min(items, arguments.number("drained", 100_000)));
    } finally {
      FileSystemUtils.deleteRecursively(RunFolder.PATH);
    }
  }

  private void run(StoredTasks tasks, int items, int drained) throws InterruptedException {
    System.out.println("| unfinished tasks | heap after a collection, MB |\n| --- | --- |");
    report(0);
    for (int sent = BATCH; sent <= items; sent += BATCH) {
      tasks.enqueueAll(IntStream.range(sent - BATCH, sent).mapToObj(WAIT::with).toList());
      if (sent % (items / PARTS) < BATCH) {
        report(sent);
      }
    }
    isFull.countDown();
    for (int part = 1; part <= PARTS; part++) {
      if (!done.tryAcquire(drained / PARTS, 10, TimeUnit.MINUTES)) {
        throw new IllegalStateException("the backlog does not drain");
      }
      report(items - part * (drained / PARTS));
    }
  }

  private static void report(int unfinished) {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    System.out.printf("| %,d | %d |%n", unfinished, memory.getHeapMemoryUsage().getUsed() >> 20);
  }
}
