package dev.warren.engine.intake;

import dev.warren.engine.queue.QueuePauses;
import dev.warren.rabbit.Broker;
import dev.warren.wire.ClientAction;
import dev.warren.wire.codec.OneLine;
import java.util.Arrays;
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
    QueuePauses pauses,
    Broker broker,
    RequestAudit audit) {

  private static final int LONGEST_REASON = 200;

  /**
   * Returns the answer; empty if no task has the request's id.
   *
   * @throws IllegalArgumentException or a {@link dev.warren.wire.RefusalException}, if it is
   *     refused
   */
  Optional<?> answer(Recipient from, JsonNode request) {
    String name = request.path("action").asString("");
    ClientAction action =
        Arrays.stream(ClientAction.values())
            .filter(known -> known.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "this engine does not know the request '%s'; upgrade it"
                            .formatted(OneLine.of(name))));
    audit.require(from, action.permission());
    return Optional.ofNullable(
        switch (action) {
          case SEARCH -> tasks.search(from, request);
          case COUNT -> tasks.count(from, request);
          case STEPS -> tasks.steps(from, request);
          case BULK -> tasks.bulk(from, request);
          case PAUSE_QUEUE -> pause(from, queue(request), text(request, "reason"));
          case RESUME_QUEUE -> resume(from, queue(request));
          case FIND_SCHEDULES -> schedules.find(request);
          case RUN_SCHEDULE -> schedules.run(from, request);
          case FIND_LIMITS -> limits.find(request);
          case PUT_LIMIT -> limits.put(from, request);
          case DELETE_LIMIT -> limits.delete(from, request);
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

  /** The answer with a list. */
  static Map<String, Object> page(List<?> items, @Nullable Object next) {
    return next == null ? Map.of("items", items) : Map.of("items", items, "next", next.toString());
  }

  private String queue(JsonNode request) {
    String queue = text(request, "queue");
    if (!broker.knownQueues().accepts(queue)) {
      throw new IllegalArgumentException(
          "the engine knows no queue '%s'; it knows %s"
              .formatted(OneLine.of(queue), String.join(", ", broker.knownQueues().names())));
    }
    return queue;
  }

  private Object pause(Recipient by, String queue, String reason) {
    if (reason.length() > LONGEST_REASON) {
      throw new IllegalArgumentException(
          "the reason must have at most " + LONGEST_REASON + " characters");
    }
    pauses.pause(queue, reason.isEmpty() ? null : reason, audit.caller(by), null);
    audit.changed(by, "queue.pause", queue, reason);
    return Map.of();
  }

  private Object resume(Recipient by, String queue) {
    pauses.resume(queue, audit.caller(by));
    audit.changed(by, "queue.resume", queue, "");
    return Map.of();
  }
}
