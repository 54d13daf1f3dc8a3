package dev.warren.producer.schedule;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.schedule.EntityTag;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.Schedules;
import dev.warren.engine.schedule.Schedules.Put;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.Cursor;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SchemaNames;
import dev.warren.wire.StrictJson;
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
import java.util.Objects;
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
public final class ScheduleController {

  static final String PATH = "/api/v1/schedules";

  private static final int LONGEST_NOTE = 1000;

  private final Schedules schedules;
  private final ScheduleStore store;
  private final WorkerDeclarations declarations;
  private final ReadLimiter readLimiter;
  private final RequestBody body;
  private final ObjectBody objectBody;
  private final InflightBytes inflight;
  private final ScheduleViews views;

  ScheduleController(
      Schedules schedules,
      ScheduleStore store,
      WorkerDeclarations declarations,
      ReadLimiter readLimiter,
      RequestBody body,
      ObjectBody objectBody,
      InflightBytes inflight,
      ScheduleViews views) {
    this.schedules = schedules;
    this.store = store;
    this.declarations = declarations;
    this.readLimiter = readLimiter;
    this.body = body;
    this.objectBody = objectBody;
    this.inflight = inflight;
    this.views = views;
  }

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
      @Parameter(description = "a part of the schedule's id or of the task's name")
          @RequestParam(required = false)
          @Nullable String q,
      @Parameter(
              schema =
                  @Schema(
                      type = "string",
                      allowableValues = {"ACTIVE", "PAUSED", "DONE"}))
          @RequestParam(required = false)
          @Nullable String status,
      @Parameter(description = "how many at most. Default: 100")
          @RequestParam(required = false)
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor,
      HttpServletRequest request) {
    int size = limit == null ? Parameters.PAGE : limit;
    String text = Parameters.name("q", q);
    Status chosen = BodyFields.status(status);
    String after = Cursor.read(cursor, values -> values[0]);
    List<StoredSchedule> found = readLimiter.call(() -> store.list(text, chosen, after, size + 1));
    Cursor.Page<StoredSchedule> page = Cursor.pageByText(found, size, last -> Cursor.of(last.id()));
    return new ScheduleListView(
        readLimiter.call(() -> views.of(page.entries(), request.getUserPrincipal())), page.next());
  }

  @GetMapping("/{id}")
  @Operation(summary = "Ask for a schedule")
  @DescribesSchedule
  ResponseEntity<JsonNode> get(@PathVariable String id, HttpServletRequest request) {
    return answer(HttpStatus.OK, readLimiter.call(() -> schedules.find(id)), request);
  }

  /** Creates a schedule (201), or replaces it (200). */
  @PutMapping(path = "/{id}", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("schedule.put")
  @Operation(summary = "Create or replace a schedule")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = ScheduleBody.class)))
  @DescribesSchedule
  @ApiResponse(
      responseCode = "201",
      description = "It is created",
      content = @Content(schema = @Schema(ref = SchemaNames.SCHEDULE)))
  ResponseEntity<JsonNode> put(@PathVariable String id, HttpServletRequest request) {
    JsonNode definition;
    try (InflightBytes.Share memory = inflight.open()) {
      definition = StrictJson.read(body.read(request, memory));
    }
    String match = request.getHeader(HttpHeaders.IF_MATCH);
    Put put = readLimiter.call(() -> schedules.put(id, views.definitionIn(id, definition), match));
    AuditNote.add(request, put.isNew() ? "new" : "");
    return answer(put.isNew() ? HttpStatus.CREATED : HttpStatus.OK, put.schedule(), request);
  }

  /** Tasks that it has submitted stay. A schedule that a running worker declares is refused. */
  @DeleteMapping("/{id}")
  @Audited("schedule.delete")
  @Operation(summary = "Delete a schedule")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void delete(@PathVariable String id, HttpServletRequest request) {
    readLimiter.call(
        () -> {
          schedules.find(id);
          declarations.requireUndeclared(id);
          schedules.delete(id);
          return id;
        });
  }

  @PostMapping("/{id}/pause")
  @Audited("schedule.pause")
  @Operation(summary = "Pause a schedule")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = NoteBody.class)))
  @DescribesSchedule
  ResponseEntity<JsonNode> pause(@PathVariable String id, HttpServletRequest request) {
    String note = objectBody.bind(request, NoteBody.class).note();
    StoredSchedule paused = readLimiter.call(() -> schedules.pause(id, note));
    AuditNote.add(request, Objects.requireNonNullElse(note, ""));
    return answer(HttpStatus.OK, paused, request);
  }

  @PostMapping("/{id}/resume")
  @Audited("schedule.resume")
  @Operation(summary = "Resume a paused schedule")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = ResumeBody.class)))
  @DescribesSchedule
  ResponseEntity<JsonNode> resume(@PathVariable String id, HttpServletRequest request) {
    boolean catchUp = objectBody.bind(request, ResumeBody.class).catchUp();
    StoredSchedule resumed = readLimiter.call(() -> schedules.resume(id, catchUp));
    AuditNote.add(request, catchUp ? "with catch-up" : "");
    return answer(HttpStatus.OK, resumed, request);
  }

  /** Undoes the changes to a schedule that the code of workers declares. */
  @PostMapping("/{id}/reset")
  @Audited("schedule.reset")
  @Operation(summary = "Return to the definition in the code")
  @DescribesSchedule
  ResponseEntity<JsonNode> reset(@PathVariable String id, HttpServletRequest request) {
    StoredSchedule reset = readLimiter.call(() -> schedules.reset(id));
    return answer(HttpStatus.OK, reset, request);
  }

  private ResponseEntity<JsonNode> answer(
      HttpStatus status, StoredSchedule schedule, HttpServletRequest request) {

    ResponseEntity.BodyBuilder answer =
        ResponseEntity.status(status).header(HttpHeaders.ETAG, EntityTag.of(schedule));
    if (status == HttpStatus.CREATED) {
      answer.location(URI.create(BasePath.of(request) + PATH + "/" + schedule.id()));
    }
    return answer.body(views.of(List.of(schedule), request.getUserPrincipal()).get(0));
  }
}
