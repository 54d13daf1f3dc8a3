package dev.warren.engine.schedule;

import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.schedule.CronFields;
import dev.warren.schedule.DurationText;
import dev.warren.schedule.ScheduleId;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads the definition of a schedule, a JSON object. Thread-safe. */
@Component
public final class ScheduleReader {

  private static final Set<String> KNOWN =
      Stream.of(TicksBody.class, SchedulePolicy.class, NewTaskBody.class)
          .flatMap(part -> RequestBinder.names(part).stream())
          .collect(Collectors.toUnmodifiableSet());
  private static final int CHECKED_TICKS = 100;

  private final TaskReader tasks;
  private final RequestBinder binder;
  private final ZoneId zone;

  public ScheduleReader(TaskReader tasks, RequestBinder binder, SchedulesProperties properties) {
    this.tasks = tasks;
    this.binder = binder;
    this.zone = properties.zone();
  }

  /**
   * Reads and checks a definition.
   *
   * @param now ticks are checked from then on
   * @throws RefusalException {@code invalid-schedule} that names each wrong field by a JSON
   *     pointer, or {@code never-fires}
   */
  public ScheduleDefinition read(String id, JsonNode body, Instant now) {
    FieldErrors errors = new FieldErrors();
    if (!ScheduleId.isValid(id)) {
      errors.add("/id", ScheduleId.RULE);
    }
    ScheduleDefinition schedule = read(id, body, false, errors);
    errors.raise(Refusal.INVALID_SCHEDULE);
    requireRuns(schedule, now);
    requireSmallJitter(schedule, now, errors);
    errors.raise(Refusal.INVALID_SCHEDULE);
    return schedule;
  }

  /**
   * Reads a definition that the database has. A field that is not valid any more, such as a queue
   * that is not configured here, keeps its value.
   */
  public ScheduleDefinition stored(StoredSchedule stored) {
    return read(stored.id(), Schedules.json(stored.definition().json()), true, new FieldErrors())
        .fromJavaIf(stored.definition().isFromJava());
  }

  private ScheduleDefinition read(String id, JsonNode body, boolean isStored, FieldErrors errors) {
    if (!body.isObject()) {
      errors.add("", "must be an object");
    }
    errors.requireKnown(body, "", KNOWN);
    ObjectNode normal = JsonNodeFactory.instance.objectNode();
    TicksBody times = binder.bind(part(body, TicksBody.class), TicksBody.class, errors);
    Ticks ticks = new TicksReader(id, isStored, binder, errors).read(times, zone, normal);
    SchedulePolicy policy =
        binder.bind(part(body, SchedulePolicy.class), SchedulePolicy.class, errors);
    normal.setAll(JsonMapper.shared().<ObjectNode>valueToTree(policy));
    normal.put("catchUpWindow", DurationText.of(policy.catchUpWindow()));
    return new ScheduleDefinition(
        id, normal, ticks, policy, call(id, part(body, NewTaskBody.class), normal, errors));
  }

  /** The members of a request record. In a schedule, null selects the default. */
  private static ObjectNode part(JsonNode body, Class<? extends Record> type) {
    ObjectNode part = JsonNodeFactory.instance.objectNode();
    body.forEachEntry(part::set);
    return part.retain(RequestBinder.names(type)).removeNulls();
  }

  private NewTask call(String id, ObjectNode body, ObjectNode normal, FieldErrors errors) {
    JsonNode options = body.path("options");
    for (String name : List.of("eta", "countdown")) {
      if (options.has(name)) {
        errors.add("/options/" + name, "is not possible: the ticks say when the task runs");
      }
    }
    if (options.has("expires") && !options.get("expires").isNumber()) {
      errors.add("/options/expires", "must be seconds from the tick's submission");
    }
    ArrivalCipher cipher = tasks.cipher("schedule " + id).sparing(Placeholders::mayBeIn);
    NewTask call = tasks.read(body, cipher, errors);
    Placeholders.check(body.path("args"), "/args", errors);
    Placeholders.check(body.path("kwargs"), "/kwargs", errors);
    normal.put("task", call.task());
    normal.putArray("args").addAll(call.args());
    normal.putObject("kwargs").setAll(call.kwargs());
    normal.put("queue", call.queue());
    normal.set(
        "options", body.has("options") ? cipher.call(body).get("options") : normal.objectNode());
    return call;
  }

  /** Refuses expressions that are correct, but never match, such as February 30. */
  private void requireRuns(ScheduleDefinition schedule, Instant now) {
    JsonNode when = schedule.fields().path("when");
    for (int i = 0; i < when.size(); i++) {
      if (when.get(i).has("cron")) {
        CronFields cron =
            TicksReader.cronOf(schedule.id(), schedule.fields(), when.get(i).get("cron"));
        if (new CronTicks(cron, zone).next(now) == null) {
          FieldErrors errors = new FieldErrors();
          errors.add("/when/%d/cron".formatted(i), "has no run within the next 10 years");
          throw errors.problem(Refusal.NEVER_FIRES);
        }
      }
    }
  }

  private static void requireSmallJitter(
      ScheduleDefinition schedule, Instant now, FieldErrors errors) {
    Duration jitter = schedule.ticks().jitter();
    List<Instant> next = jitter.isZero() ? List.of() : schedule.ticks().next(now, CHECKED_TICKS);
    for (int i = 1; i < next.size(); i++) {
      Duration gap = Duration.between(next.get(i - 1), next.get(i));
      if (gap.compareTo(jitter) <= 0) {
        errors.add(
            "/jitter",
            "must be shorter than the time between two ticks: %s follows %s"
                .formatted(next.get(i), next.get(i - 1)));
        return;
      }
    }
  }
}
