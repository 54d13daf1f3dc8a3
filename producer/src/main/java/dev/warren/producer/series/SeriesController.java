package dev.warren.producer.series;

import dev.warren.engine.api.HistoryApi;
import dev.warren.engine.api.SeriesView;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers how many tasks there were over time, and how long they ran and waited. */
@RestController
@RequestMapping(path = "/api/v1/series", produces = MediaType.APPLICATION_JSON_VALUE)
public record SeriesController(HistoryApi history, ReadLimiter readLimiter, Clock clock) {

  @GetMapping
  @Operation(summary = "Ask how many tasks there were over time, or how long they ran or waited")
  SeriesView series(
      @QueryParam("throughput, run or wait. Default: throughput") @Nullable String metric,
      @QueryParam("queue, task, worker or outcome. Default: outcome") @Nullable String by,
      @QueryParam("5s, 30s, 1m, 5m or 1h. Default: the shortest possible one")
          @Nullable String step,
      @QueryParam(
              "a timestamp with an offset, or an age such as 15m. Default: 100 steps before 'to'")
          @Nullable String from,
      @QueryParam("a timestamp with an offset. Default: now") @Nullable String to,
      @QueryParam("a search with the fields queue, task, worker, key and state") @Nullable String q,
      @QueryParam("how many series at most; the rest is 'others'. Default: 7")
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit) {
    HistoryApi.Chart wanted =
        new HistoryApi.Chart(
            metric,
            by,
            q,
            step,
            from == null ? null : begin(from, clock.instant()),
            to == null ? null : Parameters.timestamp("to", to),
            limit);
    return readLimiter.call(() -> history.series(wanted));
  }

  /** An age does not depend on the caller's clock. */
  private static Instant begin(String from, Instant now) {
    Duration age = HistoryApi.age(from);
    return age == null ? Parameters.timestamp("from", from) : now.minus(age);
  }
}
