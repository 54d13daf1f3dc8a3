package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Cron;
import dev.warren.Schedules;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Schedule;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;

/** Nobody gets another's work. */
class OwnWorkTest {
  private static final TaskRef<String> REPORT = TaskRef.of("report", String.class);

  @AutoClose private final Instance one = new Instance(Instance.newH2());

  /** Its results say whose call has run. */
  public static class Reports {
    @Task("report")
    public String report(String tenant, int month) {
      return tenant + " " + month;
    }
  }

  @Test
  void equalCallsAreDuplicatesOnlyWithinOneContext() {
    one.start(Reports.class);
    TaskCall<String> call = REPORT.with("all", 1).countdown(Duration.ofDays(1)).unique();

    for (String tenant : List.of("acme", "globex", "acme")) {
      one.tasks().enqueue(call.header("tenant", tenant));
      one.transaction.executeWithoutResult(
          open -> one.tasks().enqueue(call.header("tenant", tenant)));
    }
    List.of("acme", "acme", "globex").forEach(tenant -> one.tasks().enqueue(call.key(tenant)));
    one.status(one.tasks().enqueue(call));

    Deadline.awaitAsserted(
        "each header and each key has one task, and so has the call without any",
        Deadline.TASK,
        () -> assertThat(one.tasks().search(TaskQuery.all().task("report")).items()).hasSize(5));
  }

  @Test
  void anIdempotencyKeyIsRefusedInAnotherContextButNotInAnotherTrace() {
    StoredTasks tasks = one.start(Reports.class).tasks();
    TaskCall<String> later = REPORT.with("all", 1).countdown(Duration.ofDays(1));
    tasks.enqueue(later.unique("held").header("tenant", "initech"));

    Map.<TaskCall<String>, Function<TaskCall<String>, Object>>of(
            later.idempotencyKey("call"), tasks::enqueue,
            later.unique("held").idempotencyKey("duplicate"), tasks::enqueue,
            REPORT.with("all").idempotencyKey("map"), call -> tasks.map(call, List.of(1)).id())
        .forEach((call, door) -> {
          TaskCall<String> acme = call.header("tenant", "acme");
          Object first = door.apply(acme.header("tracestate", "a=1"));

          assertThat(door.apply(acme.header("tracestate", "a=2"))).isEqualTo(first);
          for (var other : List.of(call, call.header("tenant", "globex"), acme.key("eu"))) {
            assertThatThrownBy(() -> door.apply(other))
                .hasMessageContainingAll("other headers", "put the tenant into it");
          }
        });
  }

  @Test
  void theKeyOfAMapIsRefusedWithOtherArguments() {
    StoredTasks tasks = one.start(Reports.class).tasks();
    List<Integer> months = List.of(1, 2);
    String first = tasks.map(REPORT.with("acme").idempotencyKey("year"), months).id();

    assertThat(tasks.map(REPORT.with("acme").idempotencyKey("year"), months).id()).isEqualTo(first);
    for (Iterable<Integer> items :
        List.<Iterable<Integer>>of(months, () -> months.stream().iterator())) {
      assertThatThrownBy(() -> tasks.map(REPORT.with("globex").idempotencyKey("year"), items))
          .hasMessageContaining("other arguments");
    }
  }

  @Test
  void aSecondApplicationStartsOnlyWithItsOwnIntakeAndQueue() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    one.onRabbit(uri).start();

    try (Instance same = new Instance(Instance.newH2()).onRabbit(uri);
        Instance half = clinic(uri);
        Instance apart = clinic(uri).set("warren.default-queue", "clinic")) {
      assertThatThrownBy(same::start).hasStackTraceContaining("belongs to another store");
      assertThatThrownBy(half::start).hasStackTraceContaining("Set warren.default-queue");

      TaskId<String> id = apart.start().tasks().enqueue(Chores.PLAIN.with("patient"));
      assertThat(apart.result(id)).isEqualTo("patient");
      assertThat(one.tasks().find(id)).isEmpty();
      assertThat(one.runs()).isZero();
    }
  }

  /** Two applications have it. */
  static class Mailer {
    @Value("${warren.intake:first}")
    String application;

    @Stored(queue = "mail")
    public CompletableFuture<String> send(int number) {
      return CompletableFuture.completedFuture(application);
    }
  }

  static class Ticks {
    @Task("tick")
    @Schedule(every = "1h")
    public void tick() {}
  }

  @Test
  void anApplicationTakesNeitherTheStoredCallsNorTheSchedulesOfAnother() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    try (Instance clinic = clinic(uri).set("warren.default-queue", "clinic")) {
      clinic
          .set("warren.worker.name", "clinic")
          .set("warren.worker.queues", "clinic,mail")
          .start(Mailer.class);
      one.onRabbit(uri).set("warren.worker.queues", "tasks,mail").start(Mailer.class, Ticks.class);

      Mailer mailer = clinic.beans.getBean(Mailer.class);
      for (var sent : IntStream.range(0, 4).mapToObj(mailer::send).toList()) {
        assertThat(sent.get(Deadline.HEALED.toSeconds(), TimeUnit.SECONDS))
            .isEqualTo("warren.intake.clinic");
      }
      Deadline.await(
          "it is declared", Deadline.TASK, () -> one.tasks().schedules().find("tick").isPresent());
      assertThat(clinic.ofEngine(WorkerDeclarations.class).declareNow()).isTrue();
      assertThat(clinic.tasks().schedules().find("tick")).isEmpty();
    }
  }

  private static Instance clinic(String uri) {
    return new Instance(Instance.newH2())
        .onRabbit(uri)
        .set("warren.intake", "warren.intake.clinic");
  }

  @Test
  void withoutReadArgsAScheduleShowsNoValue() {
    one.start(Reports.class)
        .beans
        .getBean(Schedules.class)
        .put(
            "monthly",
            Cron.every(Duration.ofDays(30)),
            REPORT.with("acme", 1).header("tenant", "acme").onFailure(REPORT.with("acme", 2)));
    SchedulesApi api = one.ofEngine(SchedulesApi.class);

    assertThat(api.show(api.get("monthly"), true).view().path("options").toString())
        .contains("acme");
    assertThat(api.show(api.get("monthly"), false).view().toString()).doesNotContain("acme");
  }
}
