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
import dev.warren.TaskStatus;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.task.Idempotency;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.wire.TaskIds;
import dev.warren.worker.Schedule;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import tools.jackson.databind.json.JsonMapper;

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
    tasks.enqueue(later.unique("held").header("tenant", "acme"));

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
  void everyKeyIsRefusedInAnotherContextAtEveryDoorButForTheIgnoredEntries() throws Exception {
    one.set("warren.context.ignore-in-keys", "request").start(Reports.class);
    StoredTasks tasks = one.tasks();
    TaskCall<String> later = REPORT.with("all", 1).countdown(Duration.ofDays(1));
    List<Function<TaskCall<String>, TaskId<String>>> doors =
        List.of(
            tasks::enqueue,
            call -> one.transaction.execute(open -> tasks.enqueue(call)),
            call -> one.transaction.execute(open -> tasks.afterCommit().enqueue(call)));

    for (var door : doors) {
      String key = UUID.randomUUID().toString();
      for (TaskCall<String> call :
          List.of(
              later.withId(key),
              later.withId(TaskIds.next()),
              later.idempotencyKey(key),
              later.unique(key),
              REPORT.with("all", 1).debounce(key, Duration.ofDays(1), Duration.ofDays(1)))) {
        TaskCall<String> acme = call.header("tenant", "acme");
        TaskId<String> first = tasks.enqueue(acme.header("request", "1"));
        TaskId<String> repeat = door.apply(acme.header("request", "2"));

        assertThatThrownBy(() -> one.result(door.apply(call.header("tenant", "globex"))))
            .isInstanceOf(TaskRefusedException.class)
            .hasMessageContaining("another context");
        tasks.cancel(repeat);
        one.awaitState(first, TaskStatus.State.REVOKED);
      }
    }
  }

  @Test
  void aPostedTaskFollowsTheSameRuleWithTheEnginesSetting() {
    one.set("warren.context.ignore-in-keys", "request").start(Reports.class);
    UUID first = post("k", "acme", 1);

    assertThat(List.of(post("k", "acme", 2), post(null, "acme", 3))).containsOnly(first);
    assertThatThrownBy(() -> post("k", "globex", 4)).hasMessageContaining("another request");
    assertThatThrownBy(() -> post("other", "globex", 5)).hasMessageContaining("another context");
  }

  private UUID post(@Nullable String key, String tenant, int request) {
    Map<String, ?> options =
        Map.of(
            "unique",
            "u",
            "countdown",
            3600,
            "headers",
            Map.of("tenant", tenant, "request", request));
    return one.ofEngine(TasksApi.class)
        .submit(
            JsonMapper.shared().valueToTree(Map.of("task", "report", "options", options)),
            key == null ? null : new Idempotency(key, "body " + request),
            Duration.ZERO)
        .stored()
        .join()
        .task()
        .id();
  }

  @Test
  void theIdOfAKeyInATransactionNeverLeadsToAnotherCall() throws Exception {
    StoredTasks tasks = one.start(Reports.class).tasks();

    List<TaskId<String>> ids =
        one.transaction.execute(open ->
            tasks.enqueueAll(
                Stream.of("ada", "zoe", "ada")
                    .map(name -> REPORT.with(name, 1).idempotencyKey("k"))
                    .toList()));

    assertThat(one.result(ids.get(0))).isEqualTo("ada 1");
    assertThatThrownBy(() -> one.result(ids.get(1))).hasMessageContaining("other arguments");
    assertThat(ids.get(2)).isEqualTo(ids.get(0));
  }

  @Test
  void aTransactionKeepsItsIdFromEveryOtherCallUntilItRollsBack() throws Exception {
    StoredTasks tasks = one.start(Reports.class).tasks();
    for (StoredTasks door : List.of(tasks, tasks.afterCommit())) {
      for (String id : List.of(UUID.randomUUID().toString(), TaskIds.next())) {
        TaskCall<String> ada = REPORT.with("ada", 1).withId(id);
        TaskCall<String> zoe = REPORT.with("zoe", 1).withId(id);
        one.transaction.executeWithoutResult(open -> {
          assertThatThrownBy(() -> door.enqueueAll(List.of(ada, zoe)))
              .isInstanceOf(TaskRefusedException.class);
          door.enqueue(zoe);
          open.setRollbackOnly();
        });

        TaskId<String> own =
            one.transaction.execute(_ -> {
              TaskId<String> first = door.enqueue(ada);
              for (StoredTasks other : List.of(door, tasks.atOnce())) {
                assertThatThrownBy(() -> other.enqueue(zoe))
                    .isInstanceOf(TaskRefusedException.class);
              }
              return first;
            });

        assertThat(own).hasToString(id);
        assertThat(one.result(own)).isEqualTo("ada 1");
      }
    }
  }

  @Test
  void theKeyOfADuplicateIsRefusedWithOtherArguments() {
    StoredTasks tasks = one.start(Reports.class).tasks();
    Function<String, TaskCall<String>> call =
        name -> REPORT.with(name, 1).countdown(Duration.ofDays(1)).unique("u");
    tasks.enqueue(call.apply("first"));
    tasks.enqueue(call.apply("ada").idempotencyKey("k"));

    assertThatThrownBy(() -> tasks.enqueue(call.apply("zoe").idempotencyKey("k")))
        .hasMessageContaining("other arguments");
  }

  @Test
  void theUniqueKeyOfAMapIsRefusedInAnotherContext() {
    StoredTasks tasks = one.start(Reports.class).tasks();
    TaskCall<String> call = REPORT.with("all").countdown(Duration.ofDays(1)).unique("u");
    String first = tasks.map(call.header("tenant", "acme"), List.of(1)).id();

    assertThat(tasks.map(call.header("tenant", "acme"), List.of(2)).id()).isEqualTo(first);
    assertThatThrownBy(() -> tasks.map(call.header("tenant", "globex"), List.of(1)))
        .hasMessageContaining("another context");
  }

  @Test
  void aSecondApplicationOnOneDatabaseStartsOnlyIfItNamesASchema() {
    String url = TestPostgres.shared().newDatabase();
    Function<String, Instance> named =
        name -> new Instance(url).withDefaultSchema().set("spring.application.name", name);

    try (Instance shop = named.apply("shop");
        Instance secondShop = named.apply("shop");
        Instance clinic = named.apply("clinic");
        Instance sharing = named.apply("billing").set("warren.engine.schema", "warren")) {
      shop.start();
      sharing.start();
      assertThatThrownBy(clinic::start).hasStackTraceContaining("another application, 'shop'");
      secondShop.start();
    }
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
