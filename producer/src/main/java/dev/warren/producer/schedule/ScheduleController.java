package dev.warren.producer.schedule;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.api.SchedulesApi.ScheduleBody;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SchemaNames;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Lists, creates, changes and deletes schedules. Blocks for the database. */
@RestController
@RequestMapping(path = ScheduleController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public record ScheduleController(SchedulesApi schedules, ReadLimiter readLimiter, ObjectBody body) {

  static final String PATH = "/api/v1/schedules";

  private static final int LONGEST_NOTE = 1000;

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record ScheduleListView(
      @ArraySchema(schema = @Schema(ref = SchemaNames.SCHEDULE)) List<JsonNode> schedules,
      @Nullable String next) {}

  record NoteBody(
      @JsonSetter(nulls = Nulls.SKIP)
          @Size(max = LONGEST_NOTE)
          @ErrorDetail("must be a string of at most " + LONGEST_NOTE + " characters")
          @Schema(description = "why the schedule is paused")
          @Nullable String note) {}

  record ResumeBody(
      @Schema(description = "true: catch up on the ticks of the pause") boolean catchUp) {}

  /** The schedules that match all filters, sorted by id. */
  @GetMapping
  @Operation(summary = "List schedules")
  ScheduleListView list(
      @QueryParam("a part of the schedule's id or of the task's name") @Nullable String q,
      @Parameter(
              schema =
                  @Schema(
                      type = "string",
                      allowableValues = {"ACTIVE", "PAUSED", "DONE"}))
          @RequestParam(required = false)
          @Nullable String status,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {
    String text = Parameters.name("q", q);
    SchedulesApi.Page page =
        readLimiter.call(() ->
            schedules.page(
                text, status, cursor, Parameters.pageSize(limit), Scope.READ_ARGS.isGranted()));
    return new ScheduleListView(page.views(), page.next());
  }

  @GetMapping("/{id}")
  @Operation(summary = "Ask for a schedule")
  @DescribesSchedule
  ResponseEntity<JsonNode> get(@PathVariable String id, HttpServletRequest request) {
    return answer(request, by -> schedules.get(id));
  }

  /** Creates a schedule (201), or replaces it (200). */
  @PutMapping(path = "/{id}", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("schedule.put")
  @Operation(summary = "Create or replace a schedule")
  @JsonBody(ScheduleBody.class)
  @DescribesSchedule
  @ApiResponse(
      responseCode = "201",
      description = "It is created",
      content = @Content(schema = @Schema(ref = SchemaNames.SCHEDULE)))
  ResponseEntity<JsonNode> put(@PathVariable String id, HttpServletRequest request) {
    JsonNode definition = body.readAny(request);
    SchedulesApi.Put put = change(request, by -> schedules.put(by, id, definition));
    SchedulesApi.Shown shown = schedules.show(put.schedule(), Scope.READ_ARGS.isGranted());
    ResponseEntity.BodyBuilder answer =
        put.isNew()
            ? ResponseEntity.created(URI.create(BasePath.of(request) + PATH + "/" + shown.id()))
            : ResponseEntity.ok();
    return answer.header(HttpHeaders.ETAG, shown.tag()).body(shown.view());
  }

  /** Tasks that it has submitted stay. A schedule that a running worker declares is refused. */
  @DeleteMapping("/{id}")
  @Audited("schedule.delete")
  @Operation(summary = "Delete a schedule")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void delete(@PathVariable String id, HttpServletRequest request) {
    change(request, by -> schedules.delete(by, id));
  }

  @PostMapping("/{id}/pause")
  @Audited("schedule.pause")
  @Operation(summary = "Pause a schedule")
  @JsonBody(value = NoteBody.class, required = false)
  @DescribesSchedule
  ResponseEntity<JsonNode> pause(@PathVariable String id, HttpServletRequest request) {
    String note = body.bind(request, NoteBody.class).note();
    return answer(request, by -> schedules.pause(by, id, note));
  }

  @PostMapping("/{id}/resume")
  @Audited("schedule.resume")
  @Operation(summary = "Resume a paused schedule")
  @JsonBody(value = ResumeBody.class, required = false)
  @DescribesSchedule
  ResponseEntity<JsonNode> resume(@PathVariable String id, HttpServletRequest request) {
    boolean catchUp = body.bind(request, ResumeBody.class).catchUp();
    return answer(request, by -> schedules.resume(by, id, catchUp));
  }

  /** Undoes the changes to a schedule that the code of workers declares. */
  @PostMapping("/{id}/reset")
  @Audited("schedule.reset")
  @Operation(summary = "Return to the definition in the code")
  @DescribesSchedule
  ResponseEntity<JsonNode> reset(@PathVariable String id, HttpServletRequest request) {
    return answer(request, by -> schedules.reset(by, id));
  }

  private ResponseEntity<JsonNode> answer(
      HttpServletRequest request, Function<ApiCaller, StoredSchedule> operation) {
    SchedulesApi.Shown shown =
        change(request, by -> schedules.show(operation.apply(by), Scope.READ_ARGS.isGranted()));
    return ResponseEntity.ok().header(HttpHeaders.ETAG, shown.tag()).body(shown.view());
  }

  private <T> T change(HttpServletRequest request, Function<ApiCaller, T> operation) {
    return readLimiter.call(() -> RestCaller.change(request, operation));
  }
}
