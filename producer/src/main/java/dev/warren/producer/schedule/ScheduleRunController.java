package dev.warren.producer.schedule;

import dev.warren.engine.accept.Submitted;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleRuns;
import dev.warren.engine.schedule.ScheduleRuns.Backfill;
import dev.warren.engine.schedule.ScheduleRuns.BackfillView;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.Schedules;
import dev.warren.engine.task.Idempotency;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.task.TaskView;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.Cursor;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SubmitsWork;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the runs of a schedule, and runs it on demand. Blocks for the database. */
@RestController
@RequestMapping(
    path = ScheduleController.PATH + "/{id}",
    produces = MediaType.APPLICATION_JSON_VALUE)
public final class ScheduleRunController {

  private final Schedules schedules;
  private final ScheduleRuns runs;
  private final ScheduleStore store;
  private final ReadLimiter readLimiter;
  private final ObjectBody body;
  private final Clock clock;

  ScheduleRunController(
      Schedules schedules,
      ScheduleRuns runs,
      ScheduleStore store,
      ReadLimiter readLimiter,
      ObjectBody body,
      Clock clock) {
    this.schedules = schedules;
    this.runs = runs;
    this.store = store;
    this.readLimiter = readLimiter;
    this.body = body;
    this.clock = clock;
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record RunListView(List<RunView> runs, @Nullable String next) {}

  record BackfillBody(
      @NotNull OffsetDateTime from,
      @NotNull OffsetDateTime to,
      @Schema(description = "true: only count the ticks") boolean dryRun,
      @Schema(description = "true: also submit the ticks that have run") boolean again) {}

  /** What became of the ticks. */
  @GetMapping("/runs")
  @Operation(summary = "List the runs of a schedule, the newest first")
  RunListView runs(
      @PathVariable String id,
      @Parameter(description = "how many at most. Default: 100")
          @RequestParam(required = false)
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor) {
    int size = limit == null ? Parameters.PAGE : limit;
    RunKey before =
        Cursor.read(
            cursor, values -> new RunKey(Instant.parse(values[0]), Kind.valueOf(values[1])));
    List<RunOfTask> found = readLimiter.call(() -> store.runs(id, before, size + 1));
    if (found.isEmpty()) {
      readLimiter.call(() -> schedules.find(id));
    }
    Cursor.Page<RunOfTask> page =
        Cursor.pageByText(found, size, last -> Cursor.of(last.run().tick(), last.run().kind()));
    return new RunListView(page.entries().stream().map(RunView::of).toList(), page.next());
  }

  /** Submits the task now, whatever the schedule's status and its other tasks are. */
  @PostMapping("/run")
  @Audited("schedule.run")
  @Operation(summary = "Run a schedule now")
  @SubmitsWork
  ResponseEntity<TaskView> run(@PathVariable String id, HttpServletRequest request) {
    Idempotency idempotency = IdempotencyKey.of(request, new byte[0]);
    Submitted submitted = readLimiter.call(() -> runs.runNow(id, idempotency));
    AuditNote.add(request, "task " + submitted.task().id());
    ResponseEntity.BodyBuilder answer =
        ResponseEntity.accepted()
            .location(URI.create(BasePath.of(request) + "/api/v1/tasks/" + submitted.task().id()));
    if (submitted.repeated()) {
      answer.header(IdempotencyKey.REPLAYED, "true");
    }
    return answer.body(TaskView.of(submitted.task()));
  }

  @PostMapping("/backfill")
  @Audited("schedule.backfill")
  @Operation(summary = "Run the past ticks of a schedule")
  @RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = BackfillBody.class)))
  BackfillView backfill(@PathVariable String id, HttpServletRequest request) {
    BackfillBody range = body.bind(request, BackfillBody.class);
    Backfill backfill =
        new Backfill(
            range.from().toInstant(), range.to().toInstant(), range.dryRun(), range.again());
    if (backfill.to().isBefore(backfill.from()) || backfill.to().isAfter(clock.instant())) {
      throw Parameters.invalid("to must not be before from, nor in the future")
          .with("parameter", "to");
    }
    BackfillView done = readLimiter.call(() -> runs.backfill(id, backfill));
    if (done.dryRun()) {
      AuditNote.unchanged(request);
    } else {
      AuditNote.add(
          request, "from %s to %s".formatted(backfill.from(), backfill.to()), done.submitted());
    }
    return done;
  }
}
