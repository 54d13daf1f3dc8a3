package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Cron;
import dev.warren.Schedules;
import dev.warren.Shared;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Unique;
import dev.warren.WorkerPool;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.BulkApi;
import dev.warren.engine.api.BulkApi.BulkBody;
import dev.warren.engine.db.Database;
import dev.warren.engine.history.ErrorGroup;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.retention.Housekeeping;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.SmartLifecycle;
import tools.jackson.databind.node.StringNode;

/** What is needed stays, and what is erased goes. */
class WhatStaysTest {
  private static final TaskRef<Void> SEND = TaskRef.of("send", Void.class);

  @AutoClose private final Instance one = new Instance(Instance.newH2());

  /** A task that needs a bean of the default phase. */
  public static class Line implements SmartLifecycle {
    final CountDownLatch begun = new CountDownLatch(1);
    final CountDownLatch stopped = new CountDownLatch(1);
    volatile boolean wasStoppedUnderATask;

    @Task("send")
    public void send(String what) throws InterruptedException {
      if (what.equals("fail")) {
        throw new DoNotRetry("refused");
      }
      begun.countDown();
      wasStoppedUnderATask = stopped.await(1, TimeUnit.SECONDS);
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      stopped.countDown();
    }

    @Override
    public boolean isRunning() {
      return stopped.getCount() > 0;
    }
  }

  @Test
  void theRetentionKeepsOpenFailuresAndUniqueWindowsOfTasksAndMaps() throws Exception {
    StoredTasks tasks = one.set("warren.producer.retention", "1s").start(Line.class).tasks();
    Unique month = Unique.of("ada").within(Duration.ofDays(30));
    TaskId<Void> failed = tasks.enqueue(SEND.with("fail"));
    TaskId<String> unique = tasks.enqueue(Chores.PLAIN.with("gift").unique(month));
    StoredMap<Void> failedMap = tasks.map(SEND.with(), List.of("fail"));
    StoredMap<String> uniqueMap = tasks.map(Chores.PLAIN.with().unique(month), List.of("gifts"));
    one.awaitState(failed, TaskStatus.State.FAILED);
    one.result(unique);
    failedMap.await(Deadline.TASK);
    uniqueMap.await(Deadline.TASK);
    TaskId<String> plain = tasks.enqueue(Chores.PLAIN.with("plain"));

    awaitDeleted(() -> tasks.find(plain));
    assertThat(tasks.find(failed)).isPresent();
    assertThat(tasks.find(unique)).isPresent();
    assertThat(tasks.findMap(failedMap.id(), SEND)).isPresent();
    assertThat(tasks.findMap(uniqueMap.id(), Chores.PLAIN)).isPresent();

    ErrorGroups errors = new ErrorGroups(one.ofEngine(Database.class));
    for (ErrorGroup error : errors.list(Set.of(), null, null, 10, Instant.now())) {
      errors.decide(error.fingerprint().id(), ErrorGroup.Status.RESOLVED, null);
    }
    awaitDeleted(() -> tasks.find(failed));
    awaitDeleted(() -> tasks.findMap(failedMap.id(), SEND));
  }

  private void awaitDeleted(Supplier<Optional<?>> find) {
    Deadline.await(
        "it is deleted",
        Deadline.TASK,
        () -> {
          one.ofEngine(Housekeeping.class).pruneNow();
          return find.get().isEmpty();
        });
  }

  @Test
  void aStoredCallRefusesASharedValueThatEndsWithTheProcess() {
    StoredTasks tasks = one.start().tasks();
    try (Shared<String> value = one.beans.getBean(WorkerPool.class).share("text")) {
      TaskCall<Integer> call = Chores.LENGTH.with(value);

      assertThat(
              List.<ThrowingCallable>of(
                  () -> tasks.enqueue(call),
                  () -> one.transaction.executeWithoutResult(open -> tasks.enqueue(call)),
                  () -> tasks.enqueue(Chores.LENGTH.with("text").onFailure(call)),
                  () -> tasks.map(Chores.LENGTH.with(), List.of(value)),
                  () ->
                      one.beans
                          .getBean(Schedules.class)
                          .put("s", Cron.every(Duration.ofDays(1)), call)))
          .allSatisfy(door -> assertThatThrownBy(door).hasMessageContaining("payloads.blobs"));
    }
  }

  @Test
  void aStoredCallKeepsItsSharedValueBeyondItsClose(@TempDir Path blobs) throws Exception {
    StoredTasks tasks = one.set("warren.payloads.blobs.folder", blobs.toString()).start().tasks();
    TaskId<Integer> id;
    try (Shared<String> value = one.beans.getBean(WorkerPool.class).share("text")) {
      id = tasks.enqueue(Chores.LENGTH.with(value).countdown(Duration.ofSeconds(1)));
    }

    assertThat(one.result(id)).isEqualTo(4);
  }

  @Test
  void aStopDrainsTheWorkerBeforeItStopsAnyBean() throws Exception {
    Line line = new Line();
    one.beans.registerBean(Line.class, () -> line);
    one.set("warren.worker.drain-timeout", "30s").start().tasks().enqueue(SEND.with("mail"));
    assertThat(line.begun.await(Deadline.TASK.toSeconds(), TimeUnit.SECONDS)).isTrue();

    one.stop();

    assertThat(line.wasStoppedUnderATask).isFalse();
  }

  @Test
  void h2DoesNotCloseItselfWhenTheJvmBeginsToExit() {
    one.startWithoutEngine();

    assertThat(one.beans.getBean(HikariDataSource.class).getJdbcUrl())
        .endsWith(";DB_CLOSE_ON_EXIT=FALSE");
  }

  @Test
  void aSignalThatCameTooLateIsErasedWithItsTask() throws Exception {
    StoredTasks tasks = one.start().tasks();
    TaskId<String> order = tasks.enqueue(Chores.PLAIN.with("order").label("customer", "ada"));
    one.result(order);
    TaskId<?> signal = tasks.enqueue(Chores.APPROVED.to(order, "1 Example Road"));
    one.awaitState(signal, TaskStatus.State.FAILED);

    BulkApi bulk = one.ofEngine(BulkApi.class);
    String filter = "label.customer:ada";
    String token =
        bulk.dryRun(
                ApiCaller.TEST,
                new BulkBody("erase", filter, false, true, null, null, null, false),
                false)
            .token();
    bulk.start(
        ApiCaller.TEST,
        new BulkBody("erase", filter, false, false, StringNode.valueOf(token), null, null, false));

    Deadline.await("the signal is gone", Deadline.TASK, () -> tasks.find(signal).isEmpty());
  }
}
