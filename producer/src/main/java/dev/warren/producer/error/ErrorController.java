package dev.warren.producer.error;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.HistoryApi;
import dev.warren.engine.api.HistoryApi.ErrorGroupView;
import dev.warren.engine.api.HistoryApi.ErrorListView;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows groups of equal failures, and records what operators decide about them. */
@RestController
@RequestMapping(path = "/api/v1/errors", produces = MediaType.APPLICATION_JSON_VALUE)
public record ErrorController(
    HistoryApi history, ReadLimiter readLimiter, ObjectBody body, Clock clock) {

  private static final int PAGE = 50;
  private static final int LARGEST_PAGE = 200;
  private static final int MAX_SKIP = 100_000;

  record IgnoreBody(
      @JsonSetter(nulls = Nulls.SKIP)
          @ErrorDetail(Parameters.UNTIL_RULE)
          @Schema(description = "when the group is open again; never without it")
          @Nullable OffsetDateTime until) {}

  @GetMapping
  @Operation(summary = "List groups of equal failures, those that were seen last first")
  ErrorListView list(
      @QueryParam("one or more, with commas between them") @Nullable String status,
      @QueryParam("the name of a task that has failed") @Nullable String task,
      @QueryParam("the queue of a task that has failed") @Nullable String queue,
      @QueryParam("the id of a failed task: only its group") @Nullable String of,
      @QueryParam("latest, or count: those with the most tasks first. Default: latest")
          @Nullable String order,
      @QueryParam("how many at most. Default: 50") @Min(1) @Max(LARGEST_PAGE)
          @Nullable Integer limit,
      @QueryParam("how many to leave out at the beginning. Default: 0") @Min(0) @Max(MAX_SKIP)
          @Nullable Integer skip) {

    String name = Parameters.name("task", task);
    String source = Parameters.name("queue", queue);
    UUID failed = of == null ? null : Parameters.id("of", of);
    boolean isByCount = "count".equals(order);
    if (order != null && !isByCount && !order.equals("latest")) {
      throw Parameters.invalid("order", "must be latest or count");
    }
    return readLimiter.call(() ->
        history.errors(
            status,
            name,
            source,
            failed,
            isByCount,
            skip == null ? 0 : skip,
            limit == null ? PAGE : limit));
  }

  @PostMapping("/{fingerprint}/resolve")
  @Audited("error.resolve")
  @Operation(summary = "Mark an error as repaired")
  ErrorGroupView resolve(@PathVariable String fingerprint, HttpServletRequest request) {
    return decide(request, by -> history.resolve(by, fingerprint));
  }

  @PostMapping("/{fingerprint}/ignore")
  @Audited("error.ignore")
  @Operation(summary = "Ignore an error, for a time or for good")
  @JsonBody(value = IgnoreBody.class, required = false)
  ErrorGroupView ignore(@PathVariable String fingerprint, HttpServletRequest request) {
    Instant until = Parameters.until(body.bind(request, IgnoreBody.class).until(), clock.instant());
    return decide(request, by -> history.ignore(by, fingerprint, until));
  }

  @PostMapping("/{fingerprint}/reopen")
  @Audited("error.reopen")
  @Operation(summary = "Open an error that was resolved or ignored")
  ErrorGroupView reopen(@PathVariable String fingerprint, HttpServletRequest request) {
    return decide(request, by -> history.reopen(by, fingerprint));
  }

  private ErrorGroupView decide(
      HttpServletRequest request, Function<ApiCaller, ErrorGroupView> decision) {
    return readLimiter.call(() -> RestCaller.change(request, decision));
  }
}
