package dev.warren.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.AsyncResult;
import dev.warren.Limit;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  private static final Pattern RESULT = Pattern.compile("\"result\":\\[(\\d+),(\\d+)]");

  private static final byte[] BODY =
      "{\"task\":\"%s\",\"args\":[\"%s\"]}"
          .formatted(NothingWorker.TIMED.name(), WarrenCaller.ARGUMENT)
          .getBytes(UTF_8);

  private final ConfigurableApplicationContext application;
  private final StoredTasks tasks;
  private final String store;
  private final URI rest;

  /** A Spring application that has nothing but Warren's client and a data source. */
  @EnableAutoConfiguration
  static class Application {}

  WarrenJobs(Arguments arguments, DataSource database) {
    store = arguments.text("store", "");
    rest = URI.create(arguments.text("address", "") + "/api/v1/tasks");
    System.setProperty("http.maxConnections", "1000"); // that are kept alive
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
      String answer = post(Way.waits(way) ? URI.create(rest + "?wait=30s") : rest);
      return () -> {
        Matcher result = RESULT.matcher(answer);
        if (!result.find()) {
          throw new IllegalStateException("no result in " + answer);
        }
        return new long[] {Long.parseLong(result.group(1)), Long.parseLong(result.group(2))};
      };
    }
    TaskId<long[]> id = tasks.enqueue(way.contains(Way.STEPS) ? STEPS : CALL);
    return () -> Objects.requireNonNull(tasks.result(id).get(TIMEOUT));
  }

  @Override
  public void submitAll(int count) {
    tasks.enqueueAll(Collections.nCopies(count, CALL));
  }

  @Override
  public List<long[]> runLimited(int count, int millis) throws Exception {
    tasks.limits().put("busy", Limit.concurrent(StoredLoad.LIMIT), Limit.NONE);
    List<TaskId<long[]>> ids =
        tasks.enqueueAll(
            Collections.nCopies(count, NothingWorker.SPAN.with(millis).limits("busy")));
    tasks.result(ids.get(count - 1)).get(TIMEOUT); // the others run without a caller that waits
    List<long[]> spans = new ArrayList<>();
    for (AsyncResult<long[]> result : ids.stream().map(tasks::result).toList()) {
      spans.add(Objects.requireNonNull(result.get(TIMEOUT)));
    }
    return spans;
  }

  /** By the JDK's older client, which takes less of the processors that the servers need. */
  private static String post(URI address) {
    try {
      URLConnection request = address.toURL().openConnection(Proxy.NO_PROXY);
      request.setDoOutput(true);
      request.setRequestProperty("Content-Type", "application/json");
      request.setRequestProperty("Accept", "application/json");
      request.getOutputStream().write(BODY);
      try (InputStream body = request.getInputStream()) { // throws at a status of 400 or more
        return new String(body.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
