package dev.warren.engine.intake;

import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.QueuesApi;
import dev.warren.wire.ClientAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Answers the searches and changes that clients ask for, if they may. Thread-safe; blocks for the
 * database.
 */
record ClientActions(
    TaskActions tasks,
    ScheduleActions schedules,
    LimitActions limits,
    QueuesApi queues,
    RequestAudit audit) {

  /**
   * Returns the answer; empty if no task has the request's id.
   *
   * @throws IllegalArgumentException or a {@link dev.warren.wire.RefusalException}, if it is
   *     refused
   */
  Optional<?> answer(Recipient from, JsonNode request) {
    ClientAction action = ClientRequests.known(ClientAction.class, request.path("action"));
    audit.require(from, action.permission());
    ApiCaller by = audit.caller(from);
    return Optional.ofNullable(
        switch (action) {
          case SEARCH -> tasks.search(from, request);
          case COUNT -> tasks.count(from, request);
          case STEPS -> tasks.steps(from, request);
          case BULK -> tasks.bulk(from, request);
          case PAUSE_QUEUE ->
              Map.of(
                  "paused",
                  queues
                      .pause(by, text(request, "queue"), textOrNull(request, "reason"), null)
                      .paused());
          case RESUME_QUEUE -> Map.of("paused", queues.resume(by, text(request, "queue")).paused());
          case FIND_SCHEDULES -> schedules.find(request);
          case RUN_SCHEDULE -> schedules.run(by, request);
          case FIND_LIMITS -> limits.find(request);
          case PUT_LIMIT -> limits.put(by, request);
          case DELETE_LIMIT -> limits.delete(by, request);
        });
  }

  /** A member of a request, which a database can hold; empty if there is none. */
  static String text(JsonNode request, String member) {
    String text = request.path(member).asString("");
    if (text.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("the " + member + " must not have a NUL character");
    }
    return text;
  }

  static @Nullable String textOrNull(JsonNode request, String member) {
    String text = text(request, member);
    return text.isEmpty() ? null : text;
  }

  /** The answer with a list. */
  static Map<String, Object> page(List<?> items, @Nullable Object next) {
    return next == null ? Map.of("items", items) : Map.of("items", items, "next", next.toString());
  }
}
