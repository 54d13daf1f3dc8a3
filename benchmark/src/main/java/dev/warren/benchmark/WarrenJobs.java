package dev.warren.benchmark;

import dev.warren.AsyncResult;
import dev.warren.Limit;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Warren's stored tasks, with an outbox in the caller's database. With the argument {@code slots},
 * the caller's application is also the worker and the engine.
 */
final class WarrenJobs implements StoredLoad.Jobs {

  private static final TaskCall<long[]> CALL = NothingWorker.TIMED.with(WarrenCaller.ARGUMENT);
  private static final TaskCall<long[]> STEPS =
      NothingWorker.THREE_STEPS.with(WarrenCaller.ARGUMENT);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ConfigurableApplicationContext application;
  private final StoredTasks tasks;
  private final String store;
  private final RestJobs rest;

  /** A Spring application that has nothing but Warren's client and a data source. */
  @EnableAutoConfiguration
  static class Application {}

  WarrenJobs(Arguments arguments, DataSource database) {
    store = arguments.text("store", "");
    rest = new RestJobs(arguments);

    boolean isWhole = arguments.text("slots") != null;
    application =
        new SpringApplicationBuilder(isWhole ? NothingWorker.class : Application.class)
            .initializers(
                context -> context.getBeanFactory().registerSingleton("dataSource", database))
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
        arguments.text("h2", arguments.text("postgres", "")),
        "warren.engine.schema",
        arguments.text("store", ""),
        "warren.producer.max-tasks",
        5_000_000,
        "warren.worker.concurrency",
        arguments.number("slots", 1));
  }

  @Override
  public Callable<long[]> submit(Set<Way> way) {
    if (way.contains(Way.REST)) {
      return rest.submit(way);
    }
    TaskId<long[]> id = tasks.enqueue(way.contains(Way.STEPS) ? STEPS : CALL);
    return () -> Objects.requireNonNull(tasks.result(id).get(TIMEOUT));
  }

  @Override
  public void submitAll(int count) {
    tasks.enqueueAll(Collections.nCopies(count, CALL));
  }

  @Override
  public List<long[]> runSleeping(int count, int millis, boolean isLimited) throws Exception {
    tasks.limits().put("busy", Limit.concurrent(StoredLoad.LIMIT), Limit.NONE);
    TaskCall<long[]> call = NothingWorker.SPAN.with(millis);
    List<TaskId<long[]>> ids =
        tasks.enqueueAll(Collections.nCopies(count, isLimited ? call.limits("busy") : call));
    tasks.result(ids.get(count - 1)).get(TIMEOUT); // the others run without a caller that waits
    List<long[]> spans = new ArrayList<>();
    for (AsyncResult<long[]> result : ids.stream().map(tasks::result).toList()) {
      spans.add(Objects.requireNonNull(result.get(TIMEOUT)));
    }
    return spans;
  }

  /** Includes failed tasks, so that their round fails. */
  @Override
  public String unfinished() {
    return "select 1 from warren_outbox union all select 1 from %s.task where state in ('SCHEDULED', 'QUEUED', 'STARTED', 'RETRYING', 'FAILED')"
        .formatted(store);
  }

  @Override
  public void close() {
    application.close();
  }
}
