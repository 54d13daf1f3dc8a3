package dev.warren.benchmark;

import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.worker.Task;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/**
 * Measures the heap of an application with {@code warren.embedded=true} while a backlog of stored
 * tasks grows, and its heap and rate while the backlog drains. {@code benchmark/run one-process}
 * gives it the libraries of the example shop.
 *
 * <p>Arguments: {@code items} (1000000), {@code drained} (100000), {@code postgres} (a JDBC URL;
 * else a file of H2). On PostgreSQL, another transaction stays open during three tenths of the
 * drain.
 */
@EnableAutoConfiguration
public class OneProcessBacklog {
  private static final TaskRef<Void> WAIT = TaskRef.of("wait", Void.class);
  private static final int PARTS = 10;
  private static final int BATCH = 1000;

  private volatile CountDownLatch isFull = new CountDownLatch(0);
  private final Semaphore done = new Semaphore(0);

  /** Holds its slot until the backlog is complete. */
  @Task("wait")
  public void await(int number) throws InterruptedException {
    isFull.await();
    done.release();
  }

  /** Prints a table. */
  public static void main(String[] args) throws Exception {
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
              application.getBean(DataSource.class),
              items,
              Math.min(items, arguments.number("drained", 100_000)));
    } finally {
      FileSystemUtils.deleteRecursively(RunFolder.PATH);
    }
  }

  private void run(StoredTasks tasks, DataSource database, int items, int drained)
      throws InterruptedException, SQLException {
    System.out.println(
        "| unfinished tasks | heap after a collection, MB | tasks a second |\n| --- | --- | --- |");
    report(0, "");
    for (int sent = 0; sent < drained / PARTS; sent += BATCH) { // warms up
      tasks.enqueueAll(IntStream.range(0, BATCH).mapToObj(WAIT::with).toList());
      drain(BATCH);
    }
    isFull = new CountDownLatch(1);
    for (int sent = BATCH; sent <= items; sent += BATCH) {
      tasks.enqueueAll(IntStream.range(sent - BATCH, sent).mapToObj(WAIT::with).toList());
      if (sent % (items / PARTS) < BATCH) {
        report(sent, "");
      }
    }
    isFull.countDown();
    try (Connection other = database.getConnection();
        Statement statement = other.createStatement()) {
      boolean isPostgres = other.getMetaData().getURL().startsWith("jdbc:postgresql:");
      other.setAutoCommit(false);
      for (int part = 1; part <= PARTS; part++) {
        boolean isOpen = isPostgres && part > 4 && part <= 7;
        if (isOpen) {
          statement.execute("select txid_current()"); // no row that dies later can be removed
        } else {
          other.rollback();
        }
        long began = System.nanoTime();
        drain(drained / PARTS);
        double rate = 1e9 * drained / PARTS / (double) (System.nanoTime() - began);
        report(
            items - part * (drained / PARTS),
            "%,.0f%s".formatted(rate, isOpen ? ", beside a long transaction" : ""));
      }
    }
  }

  private void drain(int tasks) throws InterruptedException {
    if (!done.tryAcquire(tasks, 10, TimeUnit.MINUTES)) {
      throw new IllegalStateException("the backlog does not drain");
    }
  }

  private static void report(int unfinished, String rate) {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    System.out.printf(
        "| %,d | %d | %s |%n", unfinished, memory.getHeapMemoryUsage().getUsed() >> 20, rate);
  }
}
