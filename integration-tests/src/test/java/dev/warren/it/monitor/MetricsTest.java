package dev.warren.it.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.TestPrometheus;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.it.released.Baseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * The dashboard, the alerts and the documentation name only metrics that exist. A real Prometheus
 * scrapes them, and fires the alerts.
 */
class MetricsTest {

  private static final Pattern NAME = Pattern.compile("\\bwarren_[a-z_]+[a-z]");

  /** A queue whose only worker is killed. */
  private static final String DOOMED = TestBroker.uniqueName("doomed");

  private static final int BOUND = 3;

  @TempDir private static Path folder;

  private static ProducerProcess producer;
  private static WorkerProcess worker;
  private static WorkerProcess doomed;
  private static TestPrometheus prometheus;
  private static Rest management;
  private static String ofWorker;

  @BeforeAll
  static void runTasks() {
    String uri = TestBroker.shared().uri();
    String queue = TestBroker.uniqueName("metrics");
    producer =
        ProducerProcess.on(uri)
            .queue(queue, 100)
            .set("warren.queues." + DOOMED + ".max-length", BOUND)
            .start();
    doomed = WorkerProcess.on(uri).queue(DOOMED, BOUND).start();
    TaskApi tasks = producer.tasks();
    try (WorkerProcess first =
        WorkerProcess.on(uri).queue(queue, 100).running(MeteredWorker.class).start()) {
      producer.awaitReady();
      tasks.accepted("metered.halt", folder.resolve("mark").toString());
      first.awaitExit();
    }
    int port = FreePort.next();
    worker =
        WorkerProcess.on(uri)
            .queue(queue)
            .set("warren.worker.management.port", port)
            .runningOnPostgres(MeteredWorker.class, TestPostgres.shared().newDatabase())
            .startReady();
    management = new Rest("http://127.0.0.1:" + port);
    prometheus =
        !TestPrometheus.isInstalled()
            ? null
            : TestPrometheus.start(
                ProjectFiles.module("deploy/prometheus/warren.rules.yml"),
                List.of(
                    "127.0.0.1:" + port + "/metrics",
                    producer.management().base().replace("http://", "") + "/actuator/prometheus"));
    String held = tasks.accepted("metered.bug");
    Deadline.await(
        "a task is held", Deadline.TASK, () -> tasks.get(held).body().contains("repair"));
    tasks.run("metered.echo", "hello");
    tasks.run("metered.fail");
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      amqp.put(queue, new BasicProperties(), new byte[] {'x'});
      Deadline.await("a dead letter", Deadline.TASK, () -> amqp.count(queue + ".dead") == 1);
    }
    producer
        .rest()
        .put(
            "/api/v1/schedules/metered",
            "{\"when\":[{\"every\":\"1s\"}],\"limit\":1,\"task\":\"metered.tick\"}");
    producer.rest().put("/api/v1/limits/closed", "{\"concurrent\":0,\"rate\":5}");
    TaskApi.id(
        producer
            .rest()
            .post(
                "/api/v1/groups",
                "application/json",
                "{\"task\":\"metered.echo\",\"options\":{\"key\":\"big\",\"limits\":\"closed\"},\"items\":%s}"
                    .formatted(Collections.nCopies(100, 1))));
    ofWorker =
        Deadline.awaitValue(
            "the task of the lost worker has run again, and the slots are free",
            Deadline.HEALED,
            () -> {
              String text = management.get("/metrics").body();
              return text.contains("warren_tasks_redelivered_total")
                      && text.contains("state=\"idle\"} 2.0")
                  ? text
                  : null;
            });
  }

  @AfterAll
  static void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
    doomed.close();
    worker.close();
    producer.close();
  }

  @Test
  void eachNameInDashboardAlertsAndDocumentationIsReported() {
    awaitScrape(scrape -> {
      Set<String> reported = names(scrape);
      for (String file :
          Set.of(
              "deploy/grafana/warren.json",
              "deploy/prometheus/warren.rules.yml",
              "docs/how-to/operate.md")) {
        Set<String> used = names(Files.readString(ProjectFiles.module(file)));
        used.removeIf(name -> reported.stream().anyMatch(known -> known.startsWith(name)));
        assertThat(used).as("unknown names in " + file).isEmpty();
      }
    });
  }

  @Test
  void everyReleasedMetricIsStillReported() {
    Pattern type = Pattern.compile("^# TYPE (warren_\\w+)", Pattern.MULTILINE);

    awaitScrape(scrape ->
        Baseline.assertAllKept(
            "metrics.txt", type.matcher(scrape).results().map(line -> line.group(1)).toList()));
  }

  /** Gauges appear one by one, also during a scrape. So no gauge proves that another is there. */
  private static void awaitScrape(ThrowingConsumer<String> assertion) {
    Deadline.awaitAsserted(
        "a scrape has all names",
        Deadline.HEALED,
        () ->
            assertion.accept(
                management.get("/metrics").body()
                    + "\n"
                    + producer.management().get("/actuator/prometheus").body()));
  }

  @Test
  void everyExpressionOfDashboardAndAlertsHasData() throws IOException {
    TestPrometheus.require();
    List<String> expressions = new ArrayList<>(Expressions.ofDashboard());
    expressions.addAll(Expressions.ofAlerts());
    assertThat(expressions).hasSizeGreaterThan(20);

    Deadline.awaitAsserted(
        "all have data",
        Deadline.HEALED,
        () -> assertThat(expressions).allMatch(prometheus::hasData));
  }

  @Test
  void alertsFireWhenTheLastWorkerOfAQueueIsKilledAndTheQueueFills() {
    TestPrometheus.require();
    doomed.awaitReady();
    doomed.kill9();
    for (int i = 0; i < BOUND; i++) {
      TaskApi.id(
          producer.rest().post("/api/v1/tasks", Map.of("task", "metered.echo", "queue", DOOMED)));
    }

    Deadline.awaitAsserted(
        "two alerts fire",
        Deadline.HEALED,
        () ->
            assertThat(prometheus.firing())
                .contains(
                    "WarrenNoConsumers{%s}".formatted(DOOMED),
                    "WarrenQueueFull{%s}".formatted(DOOMED)));
  }

  @Test
  void anAttemptIsCountedByItsOutcome() {
    assertThat(ofWorker.lines().filter(line -> line.startsWith("warren_tasks_finished_total")))
        .anyMatch(line ->
            line.contains("task=\"metered.echo\"")
                && line.contains("outcome=\"succeeded\"")
                && line.endsWith(" 1.0"))
        .anyMatch(line ->
            line.contains("task=\"metered.fail\"")
                && line.contains("exception=\"IOException\"")
                && line.endsWith(" 1.0"));
    assertThat(ofWorker)
        .contains("warren_tasks_retried_total{")
        .contains("warren_tasks_deadlettered_total{")
        .contains("warren_slots{component=\"worker\",state=\"idle\"} 2.0");
  }

  @Test
  void theWorkerSaysWhetherItTakesTasks() {
    assertThat(management.get("/livez").status()).isEqualTo(200);
    assertThat(management.get("/readyz").status()).isEqualTo(200);
  }

  private static Set<String> names(String text) {
    return NAME.matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
