package dev.warren.it.oneprocess;

import dev.warren.Cron;
import dev.warren.Limit;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.WarrenException.TaskRefusedException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Supplier;

/** The operations of a Java client, wherever its engine is. */
record JavaOperations(StoredTasks tasks) implements Operations {

  private static final Signal<Object> GO = Signal.of("go", Object.class);

  private static <T> T ask(Supplier<T> operation) {
    try {
      return operation.get();
    } catch (TaskRefusedException | RequestRefusedException e) {
      throw new Refused(e.getMessage());
    }
  }

  private static void tell(Runnable operation) {
    ask(() -> {
      operation.run();
      return true;
    });
  }

  private static TaskCall<Object> call(String task, String tag) {
    return TaskRef.of(task, Object.class).with(tag).label("tag", tag);
  }

  @Override
  public String submit(String task, String tag, String idempotencyKey) {
    return ask(() -> tasks.enqueue(call(task, tag).idempotencyKey(idempotencyKey))).toString();
  }

  @Override
  public String state(String id) {
    TaskStatus<?> status = tasks.find(TaskId.of(id)).orElseThrow();
    return status.isHeld() ? "HELD" : status.state().name();
  }

  @Override
  public boolean cancel(String id) {
    return tasks.cancel(TaskId.of(id));
  }

  @Override
  public String retryUnlessRetried(String id) {
    return ask(() -> tasks.retryUnlessRetried(TaskId.of(id))).map(TaskId::toString).orElse(null);
  }

  @Override
  public void signal(String id, Object value) {
    tell(() -> tasks.signal(TaskId.of(id), GO, value));
  }

  @Override
  public String signalOrStart(String task, String tag, String value) {
    return tasks.enqueue(GO.toOrStart(call(task, tag).unique(tag), value)).toString();
  }

  @Override
  public boolean resume(String id) {
    return tasks.resume(TaskId.of(id));
  }

  @Override
  public boolean fail(String id) {
    return tasks.fail(TaskId.of(id), true);
  }

  @Override
  public List<String> steps(String id) {
    return tasks.steps(TaskId.of(id)).stream()
        .map(step -> step.name() + " " + step.state())
        .toList();
  }

  @Override
  public List<String> search(String text) {
    return ask(() -> tasks.search(TaskQuery.all().matching(text))).items().stream()
        .map(task -> task.id().toString())
        .toList();
  }

  @Override
  public void retryAll(String search) {
    ask(() -> tasks.retryAll(TaskQuery.all().matching(search)));
  }

  @Override
  public void pauseQueue(String queue) {
    tell(() -> tasks.pauseQueue(queue, "a test"));
  }

  @Override
  public void resumeQueue(String queue) {
    tasks.resumeQueue(queue);
  }

  @Override
  public void putLimit(String name, int concurrent) {
    tell(() -> tasks.limits().put(name, Limit.concurrent(concurrent)));
  }

  @Override
  public Integer limit(String name) {
    return tasks.limits().find(name).map(limit -> limit.total().concurrent()).orElse(null);
  }

  @Override
  public boolean deleteLimit(String name) {
    return tasks.limits().delete(name);
  }

  @Override
  public void putSchedule(String id, String task, String tag) {
    tasks.schedules().put(id, Cron.of("0 0 29 2 *", ZoneOffset.UTC), call(task, tag));
  }

  @Override
  public String runSchedule(String id) {
    return ask(() -> tasks.schedules().runNow(id)).toString();
  }

  @Override
  public void deleteSchedule(String id) {
    tasks.schedules().delete(id);
  }
}
