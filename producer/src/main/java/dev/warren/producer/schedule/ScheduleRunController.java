package dev.warren.producer.schedule;

import dev.warren.engine.accept.Submitted;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.api.SchedulesApi.BackfillBody;
import dev.warren.engine.api.SchedulesApi.RunListView;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.schedule.ScheduleForecast.BackfillView;
import dev.warren.engine.task.Idempotency;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SubmitsWork;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lists the runs of a schedule, and runs it on demand. Blocks for the database. */
@RestController
@RequestMapping(
    path = ScheduleController.PATH + "/{id}",
    produces = MediaType.APPLICATION_JSON_VALUE)
public record ScheduleRunController(
    SchedulesApi schedules, ReadLimiter readLimiter, ObjectBody body) {

  /** What became of the ticks. */
  @GetMapping("/runs")
  @Operation(summary = "List the runs of a schedule, the newest first")
  RunListView runs(
      @PathVariable String id,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {
    return readLimiter.call(() -> schedules.runs(id, cursor, Parameters.pageSize(limit)));
  }

  /** Submits the task now, whatever the schedule's status and its other tasks are. */
  @PostMapping("/run")
  @Audited("schedule.run")
  @Operation(summary = "Run a schedule now")
  @SubmitsWork
  ResponseEntity<TaskView> run(@PathVariable String id, HttpServletRequest request) {
    Idempotency idempotency = IdempotencyKey.of(request, new byte[0]);
    Submitted submitted =
        readLimiter.call(
            () -> RestCaller.change(request, by -> schedules.run(by, id, idempotency)));
    String path = BasePath.of(request) + "/api/v1/tasks/" + submitted.task().id();
    return IdempotencyKey.accepted(path, submitted.repeated()).body(TaskView.of(submitted.task()));
  }

  @PostMapping("/backfill")
  @Audited("schedule.backfill")
  @Operation(summary = "Run the past ticks of a schedule")
  @JsonBody(BackfillBody.class)
  BackfillView backfill(@PathVariable String id, HttpServletRequest request) {
    BackfillBody range = body.bind(request, BackfillBody.class);
    return readLimiter.call(
        () -> RestCaller.change(request, by -> schedules.backfill(by, id, range)));
  }
}
