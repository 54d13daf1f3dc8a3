package dev.warren.benchmark;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.StoredTasks;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import dev.warren.concurrent.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** One side of {@link WaitingBenchmark}: caller and worker in one JVM. It prints one row. */
final class WaitingSide {

  static final String ROLE = "waiting-side";

  private static final TaskRef<Integer> WAIT = TaskRef.of("wait", Integer.class);
  private static final int BATCH = 1_000;
  private static final Duration SAMPLE = Duration.ofMillis(100);

  private final Arguments arguments;
  private final String side;
  private final String name;
  private final int slots;
  private final int total;

  @EnableAutoConfiguration
  static class Application {}

  WaitingSide(Arguments arguments) {
    this.arguments = arguments;
    this.side = arguments.text("side", "");
    this.name = "waiting_" + ProcessHandle.current().pid();
    this.slots = arguments.number("slots", 10_000);
    this.total =
        slots * (3 + (arguments.number("warm-up", 30) + arguments.number("seconds", 20)) / 10);
  }

  void run() throws Exception {
    String url = arguments.text("url");
    WaitingTask.server = url == null ? null : URI.create(url);
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    Thread report = Thread.ofPlatform().daemon().start(this::report);
    switch (side) {
      case "floor" -> floor();
      case "db-scheduler" -> dbScheduler();
      case "jobrunr" -> jobRunr();
      case "direct" -> direct(application().getBean(WorkerPool.class));
      case "stored", "embedded" ->
          inBatches(WAIT::with, application().getBean(StoredTasks.class)::enqueueAll);
      default -> throw new IllegalArgumentException("no side: " + side);
    }
    report.join();
  }

  private <T> void inBatches(IntFunction<T> call, Consumer<List<T>> enqueue) {
    for (int sent = 0; sent < total; sent += BATCH) {
      enqueue.accept(IntStream.range(sent, sent + BATCH).mapToObj(call).toList());
    }
  }

  private ConfigurableApplicationContext application() {
    DataSource database = arguments.database(10);
    return new SpringApplicationBuilder(Application.class, WaitingTask.class)
        .initializers(context -> context.getBeanFactory().registerSingleton("dataSource", database))
        .properties(
            "spring.config.name=none",
            "spring.main.web-application-type=none",
            "spring.flyway.enabled=false",
            "spring.rabbitmq.addresses=" + arguments.broker(),
            "logging.level.root=warn",
            "warren.embedded=" + side.equals("embedded"),
            "warren.console.enabled=false",
            "warren.jdbc.enabled=false",
            "warren.engine.datasource.url=" + arguments.text("postgres", ""),
            "warren.engine.schema=" + name,
            "warren.default-queue=" + name,
            "warren.intake=warren.intake." + name,
            "warren.worker.virtual-threads=true",
            "warren.worker.concurrency=" + slots)
        .run();
  }

  private void direct(WorkerPool pool) throws InterruptedException {
    Semaphore window = new Semaphore(slots * 3 / 2);
    for (int i = 0; i < total; i++) {
      window.acquire();
      var _ =
          pool.applyAsync(WAIT.with(i))
              .toCompletableFuture()
              .whenComplete((_, _) -> window.release());
    }
  }

  /** The AMQP client, with a channel for each 1,000 slots, and persistent replies. */
  private void floor() throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(arguments.broker());
    Channel caller = factory.newConnection().createChannel();
    caller.queueDeclare(name, true, false, false, null);
    caller.queueDeclare(name + ".replies", true, false, false, null);
    Connection worker = factory.newConnection();
    for (int held = 0; held < slots; held += BATCH) {
      Channel channel = worker.createChannel();
      channel.basicQos(Math.min(BATCH, slots - held));
      channel.basicConsume(
          name,
          (_, task) ->
              Thread.startVirtualThread(() -> answer(channel, task.getEnvelope().getDeliveryTag())),
          _ -> {});
    }
    for (int i = 0; i < total; i++) {
      caller.basicPublish("", name, MessageProperties.PERSISTENT_BASIC, new byte[256]);
    }
  }

  private void answer(Channel channel, long tag) {
    new WaitingTask().await(0);
    try {
      channel.basicPublish(
          "", name + ".replies", MessageProperties.PERSISTENT_BASIC, new byte[256]);
      channel.basicAck(tag, false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DataSource ownSchema() {
    HikariDataSource database = arguments.database(10);
    database.setSchema(name);
    new JdbcTemplate(database).execute("create schema " + name);
    return database;
  }

  private void dbScheduler() {
    DataSource database = ownSchema();
    new JdbcTemplate(database).execute(DbSchedulerOneJvm.TABLE);
    Semaphore permits = new Semaphore(slots); // it fetches ahead, and starts a thread for each
    OneTimeTask<Void> task =
        Tasks.oneTime("wait")
            .execute((_, _) -> {
              permits.acquireUninterruptibly();
              try {
                new WaitingTask().await(0);
              } finally {
                permits.release();
              }
            });
    Scheduler scheduler =
        Scheduler.create(database, task)
            .threads(slots)
            .executorService(Executors.newVirtualThreadPerTaskExecutor())
            .pollingInterval(SAMPLE)
            .pollUsingLockAndFetch(1.1, 1.3)
            .build();
    scheduler.start();
    this.<TaskInstance<?>>inBatches(
        i -> task.instance("t" + i), some -> scheduler.scheduleBatch(some, Instant.now()));
  }

  /** It has virtual threads by default, and polls at most every 5 s. */
  private void jobRunr() {
    JobRequestScheduler scheduler =
        JobRunr.configure()
            .useStorageProvider(SqlStorageProviderFactory.using(ownSchema(), name + "."))
            .useBackgroundJobServer(
                BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                    .andWorkerCount(slots)
                    .andPollIntervalInSeconds(5))
            .initialize()
            .getJobRequestScheduler();
    inBatches(_ -> new WaitingTask.Request(), some -> scheduler.enqueue(some.stream()));
  }

  /** The clock begins with the first task, or after 90 s without one. */
  private void report() {
    for (int i = 0; i < 900 && WaitingTask.RUNNING.get() == 0; i++) {
      Threads.sleep(SAMPLE);
    }
    Threads.sleep(Duration.ofSeconds(arguments.number("warm-up", 30)));
    Duration before = processorTime();
    int endedBefore = WaitingTask.ENDED.get();
    int samples = 10 * arguments.number("seconds", 20);
    long running = 0;
    for (int i = 0; i < samples; i++) {
      running += WaitingTask.RUNNING.get();
      Threads.sleep(SAMPLE);
    }
    Duration each =
        processorTime().minus(before).dividedBy(Math.max(1, WaitingTask.ENDED.get() - endedBefore));
    ManagementFactory.getMemoryMXBean().gc();
    System.out.printf(
        "| %s | %,d | %.0f %% | %d | %d | %d |%n",
        side,
        slots,
        100.0 * running / samples / slots,
        ManagementFactory.getThreadMXBean().getThreadCount(),
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
        each.toNanos() / 1_000);
    Runtime.getRuntime().halt(0);
  }

  private static Duration processorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }
}
