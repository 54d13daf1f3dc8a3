package dev.warren.client.stored;

import dev.warren.Cron;
import dev.warren.Page;
import dev.warren.Schedules;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.RequestRefusedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.client.submit.ScheduleCalls;
import dev.warren.wire.ClientAction;
import dev.warren.wire.TaskIds;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Status;

/**
 * The schedules of the store that a client reaches. Thread-safe if its tasks are.
 *
 * @param tasks whose {@code enqueue} carries the changes
 */
record ClientSchedules(StoredTasks tasks, Management engine) implements Schedules {

  @Override
  public void put(String id, Cron times, TaskCall<?> call) {
    send(ScheduleCalls.put(id, times, call));
  }

  @Override
  public void delete(String id) {
    send(ScheduleCalls.change(id, "delete"));
  }

  @Override
  public void pause(String id) {
    send(ScheduleCalls.change(id, "pause"));
  }

  @Override
  public void resume(String id) {
    send(ScheduleCalls.change(id, "resume"));
  }

  private void send(TaskCall<?> change) {
    try {
      var _ = tasks.enqueue(change);
    } catch (TaskRefusedException e) {
      throw new RequestRefusedException(e.reason());
    }
  }

  @Override
  public TaskId<Object> runNow(String id) {
    if (tasks instanceof ForwardingTasks way) {
      way.requireNoTransaction("schedules().runNow");
    }
    ForwardingTasks.catchUpAll(tasks, true);
    return TaskId.of(
        engine
            .change(ClientAction.RUN_SCHEDULE, Map.of("name", id, "id", TaskIds.next()))
            .path("id")
            .asString(""));
  }

  @Override
  public Optional<Status> find(String id) {
    return ask(Map.of("name", id)).items().stream().findAny();
  }

  @Override
  public Page<Status> list(String text, @Nullable String after) {
    return ask(Map.of("text", text, "after", Objects.toString(after, "")));
  }

  private Page<Status> ask(Map<String, String> which) {
    ForwardingTasks.catchUpAll(tasks, false);
    return Management.page(engine.ask(ClientAction.FIND_SCHEDULES, which), Status.class);
  }
}
