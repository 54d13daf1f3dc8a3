package dev.warren.test;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.function.ThrowingConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A durable task whose code a test supplies, and a ledger of its effects. */
abstract class UndoFixture {
  static final TaskRef<Object> ORDER = TaskRef.of("order", Object.class);
  static final TaskRef<Object> FAILING = TaskRef.of("failing", Object.class);
  static final TaskRef<Object> INNER = TaskRef.of("inner", Object.class);
  static final TaskRef<Object> BOOK = TaskRef.of("book", Object.class);
  static final TaskRef<Object> COUNT = TaskRef.of("count", Object.class);

  final List<String> ledger = new CopyOnWriteArrayList<>();
  final AtomicInteger runs = new AtomicInteger();
  volatile List<String> broken = List.of(); // entries whose booking throws
  volatile ThrowingConsumer<TaskContext> innerCode = c -> {};
  private volatile ThrowingConsumer<TaskContext> code = c -> {};
  @AutoClose final WarrenProbe probe = WarrenProbe.of(new Orders());
  final StoredTasks tasks = probe.warren().stored();

  final class Orders {
    @Durable("order")
    public void order(TaskContext c) throws Throwable {
      runs.incrementAndGet();
      code.accept(c);
    }

    @Durable("inner")
    public void inner(TaskContext c) throws Throwable {
      innerCode.accept(c);
    }

    @Durable(value = "failing", tries = 1, failOn = RuntimeException.class)
    public void failing(TaskContext c) throws Throwable {
      code.accept(c);
    }

    @Durable("slow")
    @Task(softTimeLimit = "2s")
    public void slow(TaskContext c) throws InterruptedException {
      c.step("charge", () -> {});
      Thread.sleep(30_000);
    }

    @Task("count")
    public int count(List<Object> results) {
      return results.size();
    }

    @Task("book")
    public void book(String entry) {
      ledger.add(entry);
      if (broken.contains(entry)) {
        throw new IllegalStateException("a bug");
      }
    }
  }

  TaskId<Object> start(ThrowingConsumer<TaskContext> order) {
    return start(ORDER, order);
  }

  TaskId<Object> start(TaskRef<Object> task, ThrowingConsumer<TaskContext> order) {
    code = order;
    TaskId<Object> id = tasks.enqueue(task.with());
    probe.drain();
    return id;
  }

  static TaskCall<Object> strict(String entry) {
    return BOOK.with(entry).key("account").strictlyInOrder();
  }

  StoredTask stored(TaskId<?> id) {
    UUID uuid = UUID.fromString(id.toString());
    return probe.lookUps().rig().ask(QueriesApi.class, api -> api.find(uuid)).orElseThrow();
  }

  List<String> warnings(TaskId<?> id) {
    return stored(id).steps().durable().warnings();
  }

  TaskId<Object> acceptRetryFrom(StoredTask task, String step) {
    JsonNode change = JsonNodeFactory.instance.objectNode().put("from", step);
    TasksApi.Retry retry = new TasksApi.Retry(null, change, null, false);
    var again =
        probe.lookUps().rig().ask(TasksApi.class, api -> api.retry(ApiCaller.TEST, task, retry));
    return TaskId.of(again.stored().join().task().id().toString());
  }

  void pollForCancel(TaskContext c) {
    new Thread(() -> tasks.cancel(TaskId.of(c.id()))).start();
    for (int i = 0; i < 30 && !c.isCancelled(); i++) {
      LockSupport.parkNanos(1_000_000_000);
    }
  }

  void awaitCancel(TaskContext c) throws InterruptedException {
    new Thread(() -> tasks.cancel(TaskId.of(c.id()))).start();
    Thread.sleep(30_000);
  }
}
