package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Cron;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.TasksApi;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Schedule;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A deployment loses nothing, and what it removes stops. */
@Tag(Ci.IN_PROCESS)
class DeploymentTest {
  private static final TaskRef<String> BILL = TaskRef.of("bill", String.class);
  private static final TaskRef<String> BATCH = TaskRef.of("batch", String.class);
  private static final TaskRef<String> DURABLE = TaskRef.of("durable", String.class);

  private final String database = Instance.newH2();

  static class Old {
    record Order(long id) {}

    enum Discount {
      NONE
    }

    @Task("discount")
    public String discount(Old.Discount discount) {
      return discount.name();
    }

    @Task("order")
    public Map<String, Object> order() {
      return Map.of("id", 1, "coupon", "HALF");
    }

    @Durable("parent")
    public long parent(TaskContext context) {
      return context.apply("order", TaskRef.of("order", Old.Order.class).with()).id();
    }

    @Durable("receiver")
    public long receiver(TaskContext context) {
      context.awaitSignal("first", Signal.of("go", Boolean.class));
      return context.awaitSignal("second", Signal.of("order", Old.Order.class)).id();
    }

    final Queue<Long> billed = new ConcurrentLinkedQueue<>();

    @Task("bill")
    public String bill(Old.Order order) {
      billed.add(order.id());
      return "old";
    }

    @Task("batch")
    @Batch
    public List<String> batch(List<Old.Order> orders) {
      return orders.stream().map(this::bill).toList();
    }

    @Durable("durable")
    public String durable(Old.Order order, TaskContext context) {
      return context.step("bill", String.class, () -> bill(order));
    }
  }

  static class New {
    record Order(long id, @Nullable String coupon) {}

    enum Discount {
      NONE,
      HALF
    }

    @Task("discount")
    public String discount(New.Discount discount) {
      return discount.name();
    }

    @Task("bill")
    public String bill(New.Order order, @Nullable String note) {
      return note == null ? String.valueOf(order.coupon()) : note;
    }

    @Task("batch")
    @Batch
    public List<String> batch(List<New.Order> orders) {
      return orders.stream().map(order -> bill(order, null)).toList();
    }

    @Durable("durable")
    public String durable(New.Order order, TaskContext context) {
      return context.step("bill", String.class, () -> bill(order, null));
    }
  }

  @Test
  void aCallThatABuildCannotReadInFullWaitsForOneThatCan() throws Exception {
    New.Order whole = new New.Order(1, null);
    New.Order more = new New.Order(2, "HALF");
    List<TaskId<String>> waiting;
    String map;
    try (Instance old = new Instance(database).start(Old.class)) {
      waiting =
          new ArrayList<>(
              old.tasks()
                  .enqueueAll(
                      List.of(
                          TaskRef.of("discount", String.class).with(New.Discount.HALF),
                          BILL.with(more),
                          BILL.with(whole, "HALF"),
                          BILL.with(whole).kwarg("note", "HALF"),
                          BILL.with(more).key("k").inOrder(),
                          BATCH.with(more),
                          DURABLE.with(more))));
      old.tasks().schedules().put("daily", Cron.every(Duration.ofDays(1)), BILL.with(more));
      waiting.add(TaskId.of(old.tasks().schedules().runNow("daily").toString(), BILL));
      StoredMap<String> items = old.tasks().map(BILL.with(), List.of(whole, more), 2);
      map = items.id();

      assertThat(old.result(old.tasks().enqueue(BILL.with(whole, null)))).isEqualTo("old");
      waiting.forEach(id -> old.awaitState(id, TaskStatus.State.RETRYING));
      Deadline.await("the first item", Deadline.TASK, () -> items.status().done() == 1);
      assertThat(old.beans.getBean(Old.class).billed).containsExactly(1L, 1L);
    }

    try (Instance next = new Instance(database).start(New.class)) {
      for (TaskId<String> id : waiting) {
        assertThat(next.result(id)).isEqualTo("HALF");
        assertThat(next.status(id).attempts()).as("one for each build").isLessThanOrEqualTo(2);
      }
      assertThat(next.tasks().findMap(map, BILL).orElseThrow().results().stream())
          .containsExactly("old", "HALF");
    }
  }

  @Test
  void withoutSuchABuildItFailsAndIsKeptButRestMaySendMore() throws Exception {
    try (Instance old =
        new Instance(database).set("warren.worker.unknown-task-ttl", "0s").start(Old.class)) {
      TaskId<String> id = old.tasks().enqueue(BILL.with(new New.Order(2, "HALF")));
      old.awaitState(id, TaskStatus.State.FAILED);
      assertThat(old.status(id).failure()).hasMessageContaining("has no field 'coupon'");

      old.awaitState(old.tasks().retry(id), TaskStatus.State.FAILED);
      JsonNode body =
          JsonMapper.shared().readTree("{\"task\":\"bill\",\"args\":[{\"id\":3,\"more\":1}]}");
      UUID posted =
          old.ofEngine(TasksApi.class).submit(body, null, Duration.ZERO).stored().get().task().id();
      assertThat(old.result(TaskId.of(posted.toString(), BILL))).isEqualTo("old");
    }
  }

  @Test
  void aResultOrASignalFromJavaThatWouldLoseAFieldHoldsItsTaskButOneFromRestDoesNot()
      throws Exception {
    try (Instance old = new Instance(database).start(Old.class)) {
      StoredTasks tasks = old.tasks();
      TaskCall<Long> receiver = TaskRef.of("receiver", Long.class).with();
      Signal<Boolean> go = Signal.of("go", Boolean.class);
      Signal<New.Order> order = Signal.of("order", New.Order.class);
      New.Order more = new New.Order(2, "HALF");
      TaskId<Long> early = tasks.enqueue(receiver);
      TaskId<Long> late = tasks.enqueue(receiver);
      TaskId<Long> posted = tasks.enqueue(receiver);

      tasks.signal(early, order, more);
      List.of(early, late, posted).forEach(id -> tasks.signal(id, go, true));
      Deadline.await("the second wait", Deadline.TASK, () -> tasks.steps(late).size() == 2);
      tasks.enqueue(order.to(late, more));
      old.ofEngine(TasksApi.class)
          .signal(
              ApiCaller.TEST, posted.uuid(), UUID.randomUUID(), "order", "{\"id\":3,\"more\":1}");

      assertThat(old.result(posted)).isEqualTo(3);
      for (var id : List.of(early, late, tasks.enqueue(TaskRef.of("parent", Long.class).with()))) {
        Deadline.awaitAsserted(
            "it is held",
            Deadline.TASK,
            () -> assertThat(old.status(id).failure()).hasMessageContaining("no field 'coupon'"));
      }
    }
  }

  static class Scheduled {
    @Task("purge")
    @Schedule(cron = "${purge}")
    public void purge() {}

    @Task("digest")
    @Schedule(every = "1s")
    public void digest() {}
  }

  static class Unscheduled {
    @Task("purge")
    @Schedule(cron = "${purge}")
    public void purge() {}

    @Task("digest")
    public void digest() {}
  }

  /** Starts between the engine and the worker, for so long that a tick falls due. */
  static class SlowServer implements SmartLifecycle {
    @Override
    public void start() {
      LockSupport.parkNanos(Duration.ofMillis(1_500).toNanos());
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }

    @Override
    public int getPhase() {
      return 0;
    }
  }

  private Instance shop(String purge) {
    return new Instance(database).set("spring.application.name", "shop").set("purge", purge);
  }

  @Test
  void aScheduleThatIsRemovedOrSwitchedOffFiresNoMoreUntilItReturns() {
    try (Instance first = shop("* * * * * *").start(Scheduled.class)) {
      awaitSchedules(first, false);
    }
    Instant stopped = Instant.now();

    try (Instance second = shop("-").start(Unscheduled.class, SlowServer.class)) {
      awaitSchedules(second, true);
      assertThat(second.tasks().search(TaskQuery.all()).items())
          .allMatch(task -> task.submittedAt().isBefore(stopped));
    }

    try (Instance third = shop("* * * * * *").start(Scheduled.class)) {
      awaitSchedules(third, false);
    }
  }

  private static void awaitSchedules(Instance app, boolean arePaused) {
    Deadline.awaitAsserted(
        "both schedules",
        Deadline.TASK,
        () ->
            assertThat(List.of("purge", "digest"))
                .allMatch(id ->
                    app.tasks()
                        .schedules()
                        .find(id)
                        .filter(one -> one.paused() == arePaused)
                        .isPresent()));
  }
}
