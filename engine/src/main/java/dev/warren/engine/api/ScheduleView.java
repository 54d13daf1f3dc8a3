package dev.warren.engine.api;

import dev.warren.engine.schedule.ScheduleHealth;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.ScheduleWarnings;
import dev.warren.engine.schedule.Schedules;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.StoredSchedule.Declaration;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.TicksInWords;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A schedule as callers see it: the fields of its definition, and its state. */
final class ScheduleView {

  /** The members of a view that are no part of the definition. */
  private static final Set<String> STATE =
      Set.of(
          "id",
          "status",
          "note",
          "health",
          "problem",
          "warnings",
          "nextTick",
          "nextAt",
          "lastTick",
          "fired",
          "lastRun",
          "origin",
          "differs",
          "orphaned",
          "words",
          "createdAt",
          "updatedAt",
          "redacted");

  private ScheduleView() {}

  /** Returns the definition in a request's body, which may be a whole view. */
  static JsonNode definitionIn(JsonNode body) {
    return body instanceof ObjectNode view ? view.objectNode().setAll(view).remove(STATE) : body;
  }

  /**
   * The view of a schedule.
   *
   * @param last its latest run, or null
   * @param showsArguments whether the caller may see the arguments of its task
   */
  static ObjectNode of(
      StoredSchedule schedule,
      @Nullable RunOfTask last,
      ScheduleHealth health,
      boolean showsArguments,
      Instant now) {
    JsonNode fields = Schedules.json(schedule.definition().json());
    ObjectNode view = JsonNodeFactory.instance.objectNode();
    view.put("id", schedule.id());
    fields.properties().forEach(field -> view.set(field.getKey(), field.getValue()));
    view.putIfAbsent("dialect", view.nullNode());
    if (!showsArguments) {
      view.putNull("args").putNull("kwargs").put("redacted", true);
      if (view.path("options").deepCopy() instanceof ObjectNode options) {
        view.set("options", options.without("headers"));
        if (options.path("onFailure") instanceof ObjectNode followUp) {
          followUp.retain("task", "queue");
        }
      }
    }
    Progress progress = schedule.progress();
    view.put("status", schedule.status().name()).put("note", schedule.note());
    view.put("health", health.level().name()).put("problem", health.problem());
    ScheduleWarnings.of(schedule.id(), fields, now).forEach(view.putArray("warnings")::add);
    boolean isPaused = schedule.status() == StoredSchedule.Status.PAUSED;
    view.put("nextTick", isPaused ? null : text(progress.nextTick()));
    view.put("nextAt", isPaused ? null : text(progress.nextAt()));
    view.put("lastTick", text(progress.lastTick())).put("fired", progress.fired());
    view.set(
        "lastRun",
        last == null ? view.nullNode() : JsonMapper.shared().valueToTree(RunView.of(last)));
    Declaration declaration = schedule.declaration();
    view.put("origin", declaration == null ? "rest" : "code");
    view.set("differs", declaration == null ? view.arrayNode() : differs(fields, declaration));
    view.put(
        "orphaned",
        declaration != null
            && declaration.seenAt().plus(StoredSchedule.Declaration.ORPHANED_AFTER).isBefore(now));
    view.put("words", TicksInWords.of(schedule.id(), fields));
    view.put("createdAt", schedule.revision().createdAt().toString());
    view.put("updatedAt", schedule.revision().updatedAt().toString());
    return view;
  }

  /** The names of the fields that code declares otherwise. */
  private static ArrayNode differs(JsonNode fields, Declaration declaration) {
    JsonNode declared = Schedules.json(declaration.json());
    if (declared.isEmpty()) {
      return JsonNodeFactory.instance.arrayNode(); // the code switches it off
    }
    ArrayNode names = JsonNodeFactory.instance.arrayNode();
    fields.forEachEntry((name, value) -> {
      if (!value.equals(declared.path(name))) {
        names.add(name);
      }
    });
    if (declared.has("dialect") && !fields.has("dialect")) {
      names.add("dialect");
    }
    return names;
  }

  private static @Nullable String text(@Nullable Instant timestamp) {
    return timestamp == null ? null : timestamp.toString();
  }
}
