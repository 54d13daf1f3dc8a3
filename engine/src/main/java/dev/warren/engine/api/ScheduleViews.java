package dev.warren.engine.api;

import dev.warren.engine.accept.EditedCall;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.schedule.ScheduleHealth;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.ScheduleStore.Standing;
import dev.warren.engine.schedule.Schedules;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.engine.worker.WorkerTasks;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows schedules to callers, without their secrets. Thread-safe; blocks for the database. */
record ScheduleViews(
    ScheduleStore store,
    KnownSecrets secrets,
    WorkerRegistry workers,
    WorkerTasks tasks,
    Clock clock) {

  List<JsonNode> of(List<StoredSchedule> all, boolean showsArguments) {
    List<String> ids = all.stream().map(StoredSchedule::id).toList();
    Map<String, RunOfTask> runs = store.latestRuns(ids);
    Map<String, Standing> standings = store.standings(ids);
    Instant now = clock.instant();

    return all.stream()
        .map(one ->
            ScheduleView.of(
                one,
                runs.get(one.id()),
                health(one, ScheduleHealth.of(standings.get(one.id()), now)),
                showsArguments,
                now))
        .map(view -> Secrets.hide(secrets.calls().mark(view)))
        .toList();
  }

  private ScheduleHealth health(StoredSchedule schedule, ScheduleHealth ofTasks) {
    return ofTasks.level() == ScheduleHealth.Level.FAILING
        ? ofTasks
        : ScheduleHealth.ofUnknownTask(schedule, workers.all(), tasks.latest()).orElse(ofTasks);
  }

  /**
   * Returns the definition in the body of a PUT, which may be a whole view.
   *
   * @throws dev.warren.wire.RefusalException if the view lacks its arguments, or asks for a pause
   *     or its end, which a PUT would not bring about
   */
  JsonNode definitionIn(String id, JsonNode body, boolean isFromJava) {
    FieldErrors errors = new FieldErrors();
    if (body.path("redacted").asBoolean(false)) {
      errors.add(
          "/redacted",
          "says that the arguments are missing; read the schedule with the scope read-args");
    }
    if (body.hasNonNull("status")) {
      boolean isPaused = store.find(id).filter(one -> one.status() == Status.PAUSED).isPresent();
      if (isPaused != Status.PAUSED.name().equals(body.path("status").asString(""))) {
        errors.add("/status", "cannot be set here; leave it out, and use /pause or /resume");
      }
    }
    errors.raise(Refusal.INVALID_SCHEDULE);
    JsonNode definition = withSecrets(id, ScheduleView.definitionIn(body));
    return isFromJava ? definition : withHints(id, definition);
  }

  /** A view shows no hints, but the arguments that come back unchanged must keep theirs. */
  private JsonNode withHints(String id, JsonNode definition) {
    return store
        .find(id)
        .map(earlier -> earlier.definition().json())
        .filter(earlier -> earlier.contains(HintedJson.MARK))
        .map(earlier -> Secrets.restore(definition, Schedules.json(earlier)))
        .orElse(definition);
  }

  /**
   * Returns a definition that a caller has made from a view, with the secrets that the view hid.
   * They get no marks, because a tick fills in placeholders.
   */
  private JsonNode withSecrets(String id, JsonNode definition) {
    if (!(definition instanceof ObjectNode edited) || !EditedCall.hasHidden(edited)) {
      return definition;
    }
    return store
        .find(id)
        .map(earlier -> secrets.calls().mark(Schedules.json(earlier.definition().json())))
        .map(earlier -> Secrets.reveal(EditedCall.withSecrets(edited, earlier)))
        .orElse(definition);
  }
}
