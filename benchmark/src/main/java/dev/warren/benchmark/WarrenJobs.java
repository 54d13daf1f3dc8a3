package dev.warren.benchmark;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Warren's stored tasks, with an outbox in the caller's database. */
final class WarrenJobs implements StoredLoad.Jobs {

  private static final TaskCall<Integer> CALL = NothingWorker.IGNORE.with(WarrenCaller.ARGUMENT);

  private final ConfigurableApplicationContext application;
  private final StoredTasks tasks;

  /** A Spring application that has nothing but Warren's client and a data source. */
  @EnableAutoConfiguration
  static class Application {}

  WarrenJobs(String broker, ResultTable tables) {
    application =
        new SpringApplicationBuilder(Application.class)
            .initializers(
                context ->
                    context.getBeanFactory().registerSingleton("dataSource", tables.database()))
            .properties(
                Map.of(
                    "spring.main.web-application-type",
                    "none",
                    "spring.main.banner-mode",
                    "off",
                    "logging.level.root",
                    "warn",
                    "spring.rabbitmq.addresses",
                    broker,
                    "warren.default-queue",
                    StoredBenchmark.QUEUE,
                    "warren.worker.enabled",
                    false,
                    "warren.jdbc.create-tables",
                    true))
            .run();
    tasks = application.getBean(StoredTasks.class);
  }

  @Override
  public void submit() {
    tasks.enqueue(CALL);
  }

  @Override
  public void submitAll(int count) {
    tasks.enqueueAll(Collections.nCopies(count, CALL));
  }

  @Override
  public void submitInTransaction() {
    submit();
  }

  @Override
  public long start(TransactionTemplate transactions) throws Exception {
    long[] committing = new long[1];
    TaskId<Long> id =
        transactions.execute(
            status -> {
              TaskId<Long> enqueued = tasks.enqueue(NothingWorker.NOW.with());
              committing[0] = NothingWorker.nanosSince1970();
              return enqueued;
            });
    return Objects.requireNonNull(tasks.result(id).get(Duration.ofMinutes(1))) - committing[0];
  }

  @Override
  public String unfinished() {
    return "(select 1 from warren_outbox limit 1) union all (select 1 from %s.task where state in ('QUEUED', 'STARTED') limit 1)"
        .formatted(StoredBenchmark.SCHEMA);
  }

  @Override
  public void close() {
    application.close();
  }
}
