package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Warren's stored tasks, with an outbox in the caller's database. With the argument {@code slots},
 * the caller's application is also the worker and the engine.
 */
final class WarrenJobs implements StoredLoad.Jobs {

  private static final TaskCall<Integer> CALL = NothingWorker.IGNORE.with(WarrenCaller.ARGUMENT);

  private static final byte[] BODY =
      "{\"task\":\"%s\",\"args\":[\"%s\"]}"
          .formatted(NothingWorker.IGNORE.name(), WarrenCaller.ARGUMENT)
          .getBytes(UTF_8);

  private final ConfigurableApplicationContext application;
  private final StoredTasks tasks;
  private final String store;
  private final URI rest;

  /** A Spring application that has nothing but Warren's client and a data source. */
  @EnableAutoConfiguration
  static class Application {}

  WarrenJobs(Arguments arguments, ResultTable tables) {
    store = arguments.text("store", "");
    rest = URI.create(arguments.text("address", "") + "/api/v1/tasks");
    System.setProperty("http.maxConnections", "1000"); // that are kept alive
    boolean isWhole = arguments.text("slots") != null;
    application =
        new SpringApplicationBuilder(isWhole ? NothingWorker.class : Application.class)
            .initializers(
                context ->
                    context.getBeanFactory().registerSingleton("dataSource", tables.database()))
            .properties(Map.<String, Object>copyOf(StoredStack.settings(arguments, store)))
            .properties(Map.<String, Object>copyOf(Workers.telemetry(Workers.Kind.THREAD)))
            .properties(
                "spring.main.web-application-type=none",
                "spring.main.banner-mode=off",
                "logging.level.root=warn",
                "warren.jdbc.create-tables=true")
            .properties(isWhole ? whole(arguments) : Map.of("warren.worker.enabled", false))
            .run();
    tasks = application.getBean(StoredTasks.class);
  }

  private static Map<String, Object> whole(Arguments arguments) {
    return Map.of(
        "spring.config.name",
        "none",
        "spring.flyway.enabled",
        false,
        "warren.embedded",
        arguments.text("embedded", "false"),
        "warren.console.enabled",
        false,
        "warren.engine.datasource.url",
        arguments.text("postgres", ""),
        "warren.engine.schema",
        arguments.text("store", ""),
        "warren.producer.max-tasks",
        5_000_000,
        "warren.worker.concurrency",
        arguments.number("slots", 1));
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
  public long call(String way, TransactionTemplate transactions) throws Exception {
    long began = System.nanoTime();
    switch (way) {
      case StoredLoad.REST -> post(rest, "QUEUED");
      case StoredLoad.ONE_OVER_REST -> post(URI.create(rest + "?wait=10s"), "SUCCEEDED");
      case StoredLoad.ONE -> tasks.result(tasks.enqueue(CALL)).get(Duration.ofMinutes(1));
      case StoredLoad.STEPS ->
          tasks.result(tasks.enqueue(NothingWorker.THREE_STEPS.with(1))).get(Duration.ofMinutes(1));
      default -> {
        return start(transactions);
      }
    }
    return System.nanoTime() - began;
  }

  /** By the JDK's older client, which takes less of the processors that the servers need. */
  private static void post(URI address, String state) throws IOException {
    URLConnection request = address.toURL().openConnection();
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "application/json");
    request.setRequestProperty("Accept", "application/json");
    request.getOutputStream().write(BODY);
    try (InputStream body = request.getInputStream()) {
      String answer = new String(body.readAllBytes(), UTF_8);
      if (!answer.contains(state)) {
        throw new IllegalStateException(answer);
      }
    }
  }

  /** Returns the nanoseconds from the commit of a task's transaction to its start. */
  private long start(TransactionTemplate transactions) throws Exception {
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
    return "(select 1 from warren_outbox limit 1) union all (select 1 from %s.task where state in ('QUEUED', 'STARTED') order by state limit 1)"
        .formatted(store);
  }

  @Override
  public void close() {
    application.close();
  }
}
