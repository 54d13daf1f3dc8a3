package dev.warren.client.submit;

import dev.warren.Cron;
import dev.warren.Schedules;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Workflows;
import dev.warren.schedule.CronDialect;
import dev.warren.schedule.CronFields;
import dev.warren.schedule.ScheduleId;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes the calls that carry changes of schedules; see {@link
 * dev.warren.wire.IntakeFormat#changesSchedule}.
 */
public final class ScheduleCalls {
  private static final TaskRef<Object> CARRIER = TaskRef.of(Schedules.TASK, Object.class);

  private ScheduleCalls() {}

  /** Returns a change that needs no call. */
  public static TaskCall<Object> change(String schedule, String change) {
    return carrying(Map.of("schedule", ScheduleId.require(schedule), "change", change), List.of());
  }

  /** Returns the change that creates or replaces a schedule. */
  public static TaskCall<Object> put(String schedule, Cron times, TaskCall<?> call) {
    if (call.id() != null
        || call.idempotencyKey() != null
        || call.eta() != null
        || call.countdown() != null
        || call.expires() != null) {
      throw new IllegalArgumentException(
          "each tick of schedule '%s' is a task of its own, so the call of %s cannot have an id, an idempotency key, a countdown, notBefore or expiresAt"
              .formatted(schedule, call.task()));
    }
    requireValid(schedule, JsonMapper.shared().valueToTree(times.fields()));
    return carrying(
        Map.of("schedule", ScheduleId.require(schedule), "change", "put", "times", times.fields()),
        List.of(call));
  }

  /** A transaction would learn of a wrong expression only after its commit. */
  private static void requireValid(String schedule, JsonNode times) {
    String cron = times.at("/when/0/cron").stringValue(null);
    String zone = times.path("zone").asString("");
    try {
      if (cron != null) {
        CronFields.zone(zone);
        String dialect = times.path("dialect").stringValue(null);
        CronFields.read(cron, schedule, dialect == null ? null : CronDialect.of(dialect))
            .validate();
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the times '%s' in %s of schedule '%s' %s"
              .formatted(cron, zone, schedule, e.getMessage()),
          e);
    }
  }

  /** Returns a change whose call, if it has one, is replaced. */
  static TaskCall<Object> withCall(TaskCall<?> change, UnaryOperator<TaskCall<?>> replace) {
    return carrying(
        change.kwargs(),
        change.args().stream()
            .map(Workflows.Stage.class::cast)
            .<TaskCall<?>>map(stage -> replace.apply(stage.calls().get(0)))
            .toList());
  }

  private static TaskCall<Object> carrying(
      Map<String, ? extends @Nullable Object> members, List<TaskCall<?>> calls) {
    TaskCall<Object> carrier =
        CARRIER
            .with(
                calls.stream()
                    .map(call -> new Workflows.Stage(List.of(call), false, false))
                    .toArray())
            .onQueue(Schedules.TASK)
            .key(String.valueOf(members.get("schedule")))
            .inOrder();
    for (Map.Entry<String, ? extends @Nullable Object> member : members.entrySet()) {
      carrier = carrier.kwarg(member.getKey(), member.getValue());
    }
    return carrier;
  }
}
