package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.autoconfigure.WarrenAutoConfiguration;
import dev.warren.autoconfigure.WarrenHealthAutoConfiguration;
import dev.warren.autoconfigure.WarrenMetersAutoConfiguration;
import dev.warren.cli.Main;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ShortWaits;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.jdbc.WarrenJdbcAutoConfiguration;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An operator gets from each symptom to its remedy with the command line. */
@ExtendWith(ShortWaits.class)
class OnCallTest {
  private static final String QUEUE = "shop";

  @TempDir private static Path folder;

  private static String uri;
  private static ProducerProcess.Spec engine;
  private static EmbeddedProducer producer;
  private static EmbeddedWorker worker;

  private record Result(int exitCode, String out, String err) {
    JsonNode json() {
      return JsonMapper.shared().readTree(out);
    }

    List<String> lines() {
      return out.lines().toList();
    }
  }

  @BeforeAll
  static void start() {
    uri = TestBroker.shared().newVirtualHost();
    worker = worker("1");
    engine = ProducerProcess.on(uri).queue(QUEUE).data(folder.resolve("store"));
    producer = engine.startEmbedded();
  }

  private static EmbeddedWorker worker(String version) {
    return WorkerProcess.on(uri)
        .queue(QUEUE)
        .set("spring.application.version", version)
        .startEmbedded();
  }

  @AfterAll
  static void stop() {
    producer.close();
    worker.close();
  }

  @Test
  void tasksBehindALimitOfZeroRunWhenItIsResumed() {
    ok("limit set crm --concurrent 1");
    ok("limit pause crm");
    submit("text.word_count a --limits crm");
    String last = submit("text.word_count a --limits crm");

    String advice = awaitFailure("limit crm: It is paused, and 2 tasks wait");
    awaitMeters(
        "warren_problems{code=\"limit-paused\",component=\"producer\",level=\"fail\",name=\"crm\"} 2.0",
        "warren_queue_turns{component=\"producer\",queue=\"shop\"} 2.0");
    assertThat(producer.rest().get("/api/v1/overview").json().at("/turns/0/tasks").asInt())
        .isEqualTo(2);

    ok(advice);
    ok("task wait --for 60s " + last);
    awaitNo("limit crm");
  }

  @Test
  void aKeyWhoseOwnLimitIsZeroRunsWhenThatIsDeleted() {
    ok("limit set mail --key-concurrent 1");
    ok("limit key mail acme --rate 5/s");
    ok("limit key mail acme --concurrent 0");
    String id = submit("text.word_count a --limits mail --key acme");

    String advice = awaitFailure("key acme: Limit mail is 0 for it, and 1 task waits");
    assertThat(ok(advice).out()).contains("\"concurrent\":0", "\"rate\":\"5/s\"");
    assertThat(ok("limit key mail -o id").lines()).containsExactly("acme");

    ok(advice + " --delete");
    assertThat(run(advice + " --delete").err()).contains("has no numbers of its own");
    assertThat(run("limit pause mial").err()).contains("warren limit list");
    ok("task wait --for 60s " + id);
    awaitNo("key acme");
  }

  @Test
  void aStoppedKeyGoesOnWhenItsFailedTaskIsSkipped() {
    submit("demo.fail no --key ada --strictly-in-order");
    String next = submit("text.word_count a --key ada --in-order");

    String advice = awaitFailure("key ada: It has stopped at failed task");
    ok("task skip " + ok(advice).json().path("stoppedBy").asString());

    ok("task wait --for 60s " + next);
    awaitNo("key ada");
  }

  @Test
  void aDelayedTaskWhoseCodeIsGoneIsFoundBeforeItIsDue() {
    String known = submit("text.word_count a --in 1h");
    String gone = submit("order.legacy --in 1h");

    String advice = awaitFailure("task order.legacy: 1 task sleeps or waits, and no worker");
    assertThat(run("doctor").out()).doesNotContain("text.word_count");
    assertThat(ok(advice + " -o id").lines()).containsExactly(gone);

    ok("task cancel " + gone + " " + known);
    assertThat(run("task retry --queue typo " + gone).err()).contains("/queue must be one of");
    awaitNo("order.legacy");
  }

  @Test
  void aBurstOfFailuresLeadsToTheirError() {
    for (int i = 0; i < 20; i++) {
      submit("demo.fail burst");
    }

    String advice = awaitFailure("task demo.fail: 2");

    assertThat(ok(advice).out()).contains("burst");
  }

  @Test
  void anOldVersionIsNeededUntilItsLastTaskHasEnded() {
    String id;
    try (EmbeddedWorker old = worker("0.9")) {
      worker.close();
      id = submit("demo.approval");
      awaitVersions("demo.approval 0.9: 1, runnable by [\"0.9\"]");
      worker = worker("1");
      awaitVersions("demo.approval 0.9: 1, runnable by [\"0.9\",\"1\"]");
      assertThat(old.isAlive()).isTrue();
    }

    ok("task signal " + id + " approval");

    awaitVersions();
  }

  private static void awaitVersions(String... rows) {
    Deadline.awaitAsserted(
        "the versions are counted",
        Deadline.HEALED,
        () ->
            assertThat(ok("task versions -o json").json().path("tasks").values())
                .map(row ->
                    "%s %s: %s, runnable by %s"
                        .formatted(
                            row.path("task").asString(),
                            row.path("version").asString(""),
                            row.path("unfinished"),
                            row.path("runnableBy")))
                .containsExactly(rows));
  }

  @Test
  void afterARestoreNothingRunsUntilAnOperatorHasCancelledOrReleasedIt() throws IOException {
    String refunded = submit("demo.order");
    String open = submit("demo.order");
    for (String order : List.of(refunded, open)) {
      Deadline.await(
          "the order waits",
          Deadline.TASK,
          () -> ok("task get " + order).json().path("state").asString().equals("SCHEDULED"));
    }
    producer.close();
    FileSystemUtils.copyRecursively(folder.resolve("store"), folder.resolve("backup"));
    producer = engine.startEmbedded();
    ok("task cancel " + refunded);
    Deadline.await("it is refunded", Deadline.TASK, () -> refunds() == 1);

    producer.close();
    engine.data(folder.resolve("backup")).set("warren.producer.hold-for-review", true);
    producer = engine.startEmbedded();
    engine.set("warren.producer.hold-for-review", false);

    String advice = awaitFailure("queue shop: Its tasks are held for review");
    assertThat(ok(advice + " -o id").lines()).containsExactlyInAnyOrder(refunded, open);
    ok("task signal " + open + " packed");
    ok("task cancel " + refunded);
    String undo = ok("task list --task warren.undo --search state:unfinished -o id").out().strip();
    assertThat(ok("task why " + open + " -o id").out()).contains("paused");
    assertThat(ok("task get -o table " + refunded).err())
        .contains("its undo, task " + undo)
        .doesNotContain("runs it again");
    ok("task cancel " + undo);
    ok("queue resume shop");

    ok("task wait --for 60s " + open);
    awaitNo("review");
    assertThat(ok("task list --search state:unfinished -o id").lines()).isEmpty();
    assertThat(refunds()).isOne();
  }

  private static long refunds() {
    return worker.log().lines().filter(line -> line.contains("Refunded")).count();
  }

  @ImportAutoConfiguration({
    WarrenAutoConfiguration.class,
    WarrenHealthAutoConfiguration.class,
    WarrenMetersAutoConfiguration.class,
    WarrenJdbcAutoConfiguration.class
  })
  static class Application {}

  @Test
  void withoutAnEngineTheDoctorFailsAndTheOutboxShowsItsRowsUntilOneStarts() throws SQLException {
    DataSource database =
        new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    try (var application = new AnnotationConfigApplicationContext();
        Connection connection = database.getConnection()) {
      TestPropertyValues.of(
              "spring.rabbitmq.addresses=" + uri,
              "warren.default-queue=" + QUEUE,
              "warren.jdbc.take-over-after=1s")
          .applyTo(application);
      application.registerBean(DataSource.class, () -> database);
      application.register(Application.class);
      application.refresh();
      MeterRegistry meters = new SimpleMeterRegistry();
      application.getBeanProvider(MeterBinder.class).forEach(binder -> binder.bindTo(meters));
      HealthIndicator outbox =
          application.getBean("warrenOutboxHealthIndicator", HealthIndicator.class);
      StoredTasks tasks = application.getBean(StoredTasks.class);
      TaskCall<Integer> call = TaskRef.of("text.word_count", Integer.class).with("a");
      assertThat(outbox.health().getStatus()).isEqualTo(Status.UP);

      producer.close();
      TaskId<Integer> committed;
      try {
        committed = tasks.on(connection).enqueue(call);

        assertThat(run("doctor"))
            .returns(1, Result::exitCode)
            .extracting(Result::out, STRING)
            .contains("FAIL  no answer from the producer", "Start one");
        Deadline.await(
            "the application is down",
            Deadline.HEALED,
            () -> outbox.health().getStatus().equals(Status.DOWN));
        assertThat(outbox.health().getDetails().get("oldest").toString())
            .contains(committed.toString(), "task=text.word_count", "ageSeconds=", "lastError=");
        assertThat(meters.get("warren.jdbc.outbox.rows").gauge().value()).isOne();
        assertThat(meters.get("warren.jdbc.outbox.oldest").gauge().value()).isPositive();
      } finally {
        producer = engine.startEmbedded();
      }

      Deadline.awaitAsserted(
          "nothing waits",
          Deadline.HEALED,
          () -> {
            assertThat(outbox.health().getStatus()).isEqualTo(Status.UP);
            assertThat(meters.getMeters())
                .filteredOn(Gauge.class::isInstance)
                .allMatch(gauge -> ((Gauge) gauge).value() == 0);
          });
      ok("task wait --for 60s " + committed);
    }
  }

  /** Returns the command that the doctor advises, without the program's name. */
  private static String awaitFailure(String words) {
    Deadline.awaitAsserted(
        "the doctor fails",
        Deadline.HEALED,
        () -> assertThat(run("doctor").out()).contains("FAIL  " + words));
    Result doctor = run("doctor");
    assertThat(doctor.exitCode()).isOne();
    String line = doctor.out().lines().filter(one -> one.contains(words)).findFirst().orElseThrow();
    assertThat(line).endsWith(" --url=" + producer.address());
    return line.substring(line.indexOf("./warren ") + "./warren ".length());
  }

  private static void awaitNo(String words) {
    Deadline.awaitAsserted(
        "the doctor is content",
        Deadline.HEALED,
        () -> assertThat(run("doctor").out()).doesNotContain(words));
  }

  private static void awaitMeters(String... lines) {
    Deadline.awaitAsserted(
        "the meters show it",
        Deadline.HEALED,
        () -> assertThat(producer.management().get("/actuator/prometheus").body()).contains(lines));
  }

  private static String submit(String call) {
    return ok("task submit " + call + " -o id").out().strip();
  }

  private static Result ok(String line) {
    Result result = run(line);
    assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
    return result;
  }

  private static Result run(String line) {
    String url = " --url=" + producer.address();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute((line.contains(url) ? line : line + url).split(" "));
    return new Result(exitCode, out.toString(), err.toString());
  }
}
