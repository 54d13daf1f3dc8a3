package dev.warren.engine.intake;

import dev.warren.Schedules;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.schedule.Placeholders;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.TicksInWords;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Idempotency;
import dev.warren.schedule.ScheduleId;
import dev.warren.wire.ClientAction;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.OneLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What clients do with schedules. Thread-safe; blocks for the database. */
record ScheduleActions(SchedulesApi schedules, RequestAudit audit) {

  private static final int PAGE = 100;

  /**
   * Applies an entry of the intake; see {@link dev.warren.wire.IntakeFormat#changesSchedule}. It
   * may come again.
   */
  void change(@Nullable Recipient from, JsonNode entry) {
    audit.require(from, ClientAction.Permission.SCHEDULES);
    JsonNode members = entry.path("kwargs");
    String id = ScheduleId.require(members.path("schedule").asString(""));
    String change = members.path("change").asString("");
    ApiCaller by = audit.caller(from);
    switch (change) {
      case "put" ->
          schedules.put(by, id, definition(members.path("times"), entry.at("/args/0/call")));
      case "pause" -> schedules.pause(by, id, null);
      case "resume" -> schedules.resume(by, id, false);
      case "delete" -> schedules.find(id).ifPresent(known -> schedules.delete(by, id));
      default ->
          throw new IllegalArgumentException(
              "this engine does not know the change '%s'; upgrade it"
                  .formatted(OneLine.of(change)));
    }
  }

  /** A value from Java is data, so it has no placeholders. */
  private static JsonNode definition(JsonNode times, JsonNode call) {
    if (!BlobName.mentionedIn(call.toString()).stream()
        .map(BlobName::storedTask)
        .allMatch(BlobName::isShareOwner)) {
      throw new IllegalArgumentException(
          "an argument is so large that it is a blob, which would be deleted while the schedule still fires; pass an id instead");
    }
    ObjectNode definition = JsonNodeFactory.instance.objectNode();
    times.forEachEntry(definition::set);
    call.forEachEntry((name, value) ->
        definition.set(
            name,
            name.equals("args") || name.equals("kwargs") ? Placeholders.escaped(value) : value));
    return definition;
  }

  Object run(ApiCaller by, JsonNode request) {
    String id = ClientActions.text(request, "name");
    if (schedules.find(id).isEmpty()) {
      throw new IllegalArgumentException(
          "no schedule has the id '%s'; put it first".formatted(OneLine.of(id)));
    }
    Idempotency key = new Idempotency("client:" + ClientRequests.id(request.path("id")), "run");
    return Map.of("id", schedules.run(by, id, key).task().id());
  }

  Object find(JsonNode request) {
    List<StoredSchedule> found =
        request.has("name")
            ? schedules.find(ClientActions.text(request, "name")).stream().toList()
            : schedules.list(
                ClientActions.textOrNull(request, "text"),
                null,
                ClientActions.textOrNull(request, "after"),
                PAGE + 1);
    return ClientActions.page(
        found.stream().limit(PAGE).map(ScheduleActions::report).toList(),
        found.size() > PAGE ? found.get(PAGE - 1).id() : null);
  }

  private static JsonNode report(StoredSchedule schedule) {
    JsonNode fields = ExactJson.read(schedule.definition().json());
    boolean isPaused = schedule.status() == StoredSchedule.Status.PAUSED;
    return JsonMapper.shared()
        .valueToTree(
            new Schedules.Status(
                schedule.id(),
                schedule.definition().task(),
                Objects.requireNonNullElseGet(
                    TicksInWords.of(schedule.id(), fields), () -> fields.path("when").toString()),
                isPaused,
                isPaused ? null : schedule.progress().nextAt(),
                schedule.progress().lastTick()));
  }
}
