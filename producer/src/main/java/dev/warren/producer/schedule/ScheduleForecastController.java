package dev.warren.producer.schedule;

import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.api.SchedulesApi.ScheduleBody;
import dev.warren.engine.schedule.ScheduleForecast.CalendarView;
import dev.warren.engine.schedule.ScheduleForecast.PreviewView;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers with future ticks. Stores nothing. */
@RestController
@RequestMapping(path = ScheduleController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
record ScheduleForecastController(
    SchedulesApi schedules, ReadLimiter readLimiter, ObjectBody body, Clock clock) {

  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration LONGEST = Duration.ofDays(31);
  private static final int TICKS = 10;

  /**
   * The next ticks of a definition. The body may have two more members: {@code n}, how many ticks,
   * and {@code id}, on which {@code H} and the jitter depend.
   */
  @PostMapping(path = "/preview", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Show the next ticks of a definition, without storing it")
  @JsonBody(ScheduleBody.class)
  PreviewView preview(HttpServletRequest request) {
    JsonNode definition = body.readAny(request);
    JsonNode n = definition.path("n");
    int ticks =
        n.isMissingNode() ? TICKS : n.isIntegralNumber() && n.canConvertToInt() ? n.asInt() : 0;
    if (ticks < 1 || ticks > SchedulesApi.MAX_PREVIEW) {
      throw Parameters.invalid("n must be a number from 1 to " + SchedulesApi.MAX_PREVIEW)
          .with("parameter", "n");
    }
    String id = definition.path("id").asString("unnamed");
    if (definition instanceof ObjectNode object) {
      object.remove("n");
    }
    return schedules.preview(id, definition, ticks);
  }

  /** The ticks of all active schedules. Frequent ones are only named. */
  @GetMapping("/calendar")
  @Operation(summary = "List the ticks of all schedules in a time range")
  CalendarView calendar(
      @QueryParam("a timestamp with an offset. Default: now") @Nullable String from,
      @QueryParam("at most 31 days later. Default: 7 days later") @Nullable String to) {
    Instant first = from == null ? clock.instant() : Parameters.timestamp("from", from);
    Instant last = to == null ? first.plus(WEEK) : Parameters.timestamp("to", to);
    if (last.isBefore(first) || last.isAfter(first.plus(LONGEST))) {
      throw Parameters.invalid("to must be at most 31 days after from").with("parameter", "to");
    }
    return readLimiter.call(() -> schedules.calendar(first, last));
  }
}
