package dev.warren.producer.audit;

import dev.warren.engine.api.HistoryApi;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows who has changed what. Blocks for the database. */
@RestController
public record AuditController(HistoryApi history, ReadLimiter readLimiter) {

  /** Changes of the last 90 days. New ones appear within a second. */
  @GetMapping(path = "/api/v1/audit", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List what callers have changed, the newest first")
  HistoryApi.ChangeListView list(
      @QueryParam("the name of the caller's key or token") @Nullable String caller,
      @QueryParam("an action, such as queue.pause") @Nullable String action,
      @QueryParam("a timestamp with an offset: only changes from then on") @Nullable String since,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {

    String by = Parameters.name("caller", caller);
    String done = Parameters.name("action", action);
    Instant from = since == null ? null : Parameters.timestamp("since", since);
    return readLimiter.call(
        () -> history.changes(by, done, from, cursor, Parameters.pageSize(limit)));
  }
}
