package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.AsyncResult;
import dev.warren.StoredMap;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.it.kit.AmqpProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.EmbeddedWorker;
import dev.warren.it.kit.LogLines;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker loses its connection during a run, and gets that task again. */
class ReconnectedWorkerTest {
  private static final TaskRef<Integer> DEAF = TaskRef.of("f.deaf", Integer.class);
  private static final TaskRef<Integer> DOOMED = TaskRef.of("f.doomed", Integer.class);

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "expired", "cancelled", "lost again"})
  @SuppressWarnings("try") // the engine and the worker only have to run
  void anOrderedTaskDoesNotBeginBesideItsEarlierRun(String meanwhile) throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    String tag = UUID.randomUUID().toString();
    FlowWork.Journal journal = FlowWork.of(tag);
    Instant expires = Instant.now().plus(Duration.ofDays(2));

    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine = ProducerProcess.on(uri).queue("tasks").startEmbedded();
        EmbeddedWorker worker =
            WorkerProcess.on(proxy.before(uri))
                .queue("tasks")
                .concurrency(2)
                .set("warren.worker.max-lost-attempts", meanwhile.equals("lost again") ? 2 : 3)
                .running(FlowWork.class)
                .startEmbedded();
        Warren warren = Warren.connect(uri);
        LogLines log = new LogLines("dev.warren.worker")) {
      TaskId<Integer> first =
          warren.stored().enqueue(DEAF.with(tag, 1).key(tag).inOrder().expiresAt(expires));
      TaskId<Integer> second = warren.stored().enqueue(DEAF.with(tag, 2).key(tag).inOrder());
      Deadline.await("the first runs", Deadline.TASK, () -> journal.running.get() == 1);

      if (meanwhile.equals("cancelled")) {
        warren.stored().cancel(first);
        Deadline.await("it ignores its interrupt", Deadline.TASK, () -> journal.order.size() > 1);
      } else if (meanwhile.equals("expired")) {
        String day = expires.toString().substring(0, 10);
        proxy.toClient(
            AmqpProxy.changing(frame -> frame.with(frame.text().replace(day, "2001-01-01"))));
      }

      for (int losses = meanwhile.equals("lost again") ? 2 : 1; losses > 0; losses--) {
        log.all.clear();
        proxy.disconnect();
        Deadline.await(
            "it comes again",
            Deadline.TASK,
            () -> journal.running.get() > 1 || log.all.toString().contains(first + " still runs"));
      }

      journal.gate.countDown();

      assertThat(warren.stored().result(first).get(Deadline.TASK)).isEqualTo(1);
      assertThat(warren.stored().result(second).get(Deadline.TASK)).isEqualTo(2);
      assertThat(journal.mostAtOnce).hasValue(1);
      assertThat(journal.order).isSorted();
    }
  }

  @ParameterizedTest
  @CsvSource({"f.deaf, SUCCEEDED", "f.doomed, FAILED", "f.retried, RETRYING"})
  @SuppressWarnings("try") // the engine and the worker only have to run
  void aTaskThatEndsAfterItsLastLossKeepsItsOutcome(String name, TaskStatus.State end)
      throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    String tag = UUID.randomUUID().toString();
    FlowWork.Journal journal = FlowWork.of(tag);

    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine = ProducerProcess.on(uri).queue("tasks").startEmbedded();
        EmbeddedWorker worker =
            WorkerProcess.on(proxy.before(uri))
                .queue("tasks")
                .concurrency(2)
                .set("warren.worker.max-lost-attempts", 2)
                .set("warren.worker.renew-after", "1s")
                .running(FlowWork.class)
                .startEmbedded();
        Warren warren = Warren.connect(uri);
        LogLines log = new LogLines("dev.warren.worker")) {
      TaskRef<Integer> ref = TaskRef.of(name, Integer.class);
      TaskId<Integer> task = warren.stored().enqueue(ref.with(tag, 1).key(tag).inOrder());
      Deadline.await("it runs", Deadline.TASK, () -> journal.running.get() == 1);
      for (int loss = 0; loss < 2; loss++) {
        log.all.clear();
        proxy.disconnect();
        awaitLine(log, task + " still runs.*Renewed the delivery"); // so the next loss counts
      }
      Supplier<TaskStatus.State> state = () -> warren.stored().find(task).orElseThrow().state();
      proxy.toBroker((frame, onward) -> {
        if (frame.text().contains("tasks.delay")) {
          Deadline.await("the store has the reply", Deadline.TASK, () -> state.get() == end);
        }
        onward.send(frame);
      });

      journal.gate.countDown();

      awaitLine(log, task + " fails for good: WorkerLostError");
      warren.stored().result(warren.stored().enqueue(DEAF.with(tag, 2))).get(Deadline.TASK);
      assertThat(state.get()).isEqualTo(end);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"direct", "stored", "failing", "chunk"})
  @SuppressWarnings("try") // the engine and the worker only have to run
  void aTaskThatEndsDuringAnOutageDoesNotRunAgainInItsWorker(String kind) throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    String tag = UUID.randomUUID().toString();
    FlowWork.Journal journal = FlowWork.of(tag);

    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine = ProducerProcess.on(uri).queue("tasks").startEmbedded();
        EmbeddedWorker worker =
            WorkerProcess.on(proxy.before(uri))
                .queue("tasks")
                .running(FlowWork.class)
                .startEmbedded();
        Warren warren = Warren.connect(uri);
        LogLines log = new LogLines("dev.warren")) {
      Callable<Boolean> hasOutcome = submit(warren, kind, tag);
      Deadline.await("it runs", Deadline.TASK, () -> journal.running.get() == 1);
      proxy.refuseAll();
      awaitLine(log, "consume: connection lost");

      journal.gate.countDown();
      Deadline.await("it has ended", Deadline.TASK, () -> journal.running.get() == 0);
      proxy.toBroker(AmqpProxy.UNCHANGED);

      Deadline.await("its outcome has arrived", Deadline.HEALED, hasOutcome);
      Deadline.await(
          "its redelivery is settled",
          Deadline.TASK,
          () -> journal.order.size() > 1 || log.all.toString().contains("redelivery is dropped"));
      assertThat(journal.order).containsExactly(1);
    }
  }

  @Test
  @SuppressWarnings("try") // the engine and the workers only have to run
  void aRunThatWasCutOffIsInterruptedOnceAnotherHasClaimedItsTask() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    String tag = UUID.randomUUID().toString();
    FlowWork.Journal journal = FlowWork.of(tag);

    try (AmqpProxy proxy = new AmqpProxy(TestBroker.shared());
        EmbeddedProducer engine = ProducerProcess.on(uri).queue("tasks").startEmbedded();
        EmbeddedWorker first = worker(proxy.before(uri));
        Warren warren = Warren.connect(uri)) {
      TaskId<Integer> task =
          warren.stored().enqueue(TaskRef.of("f.note", Integer.class).with(tag, 1));
      Deadline.await("it runs", Deadline.TASK, () -> journal.running.get() == 1);
      proxy.refuseAll();

      try (EmbeddedWorker second = worker(uri)) {
        Deadline.await("it runs twice", Deadline.TASK, () -> journal.running.get() == 2);
        proxy.toBroker(AmqpProxy.UNCHANGED);

        Deadline.await("one run is left", Duration.ofSeconds(20), () -> journal.running.get() == 1);
        journal.gate.countDown();
        assertThat(warren.stored().result(task).get(Deadline.TASK)).isEqualTo(1);
        assertThat(journal.order).hasSize(2);
      }
    }
  }

  private static EmbeddedWorker worker(String uri) {
    return WorkerProcess.on(uri).queue("tasks").running(FlowWork.class).startEmbedded();
  }

  /** Returns whether the task has its expected outcome. */
  private static Callable<Boolean> submit(Warren warren, String kind, String tag) {
    if (kind.equals("direct")) {
      AsyncResult<Integer> handle = warren.pool().applyAsync(DEAF.with(tag, 1));
      return () -> handle.get(Deadline.HEALED) == 1;
    } else if (kind.equals("chunk")) {
      StoredMap<Integer> map = warren.stored().map(DEAF.with(tag), List.of(1), 2);
      return () -> map.status().equals(new StoredMap.Status(1, 1, 0, true));
    }
    boolean fails = kind.equals("failing");
    TaskId<Integer> id = warren.stored().enqueue((fails ? DOOMED : DEAF).with(tag, 1));
    TaskStatus.State end = fails ? TaskStatus.State.FAILED : TaskStatus.State.SUCCEEDED;
    return () -> warren.stored().find(id).orElseThrow().state() == end;
  }

  private static void awaitLine(LogLines log, String regex) {
    Pattern line = Pattern.compile(regex, Pattern.DOTALL);
    Deadline.await(regex, Deadline.TASK, () -> line.matcher(log.all.toString()).find());
  }
}
