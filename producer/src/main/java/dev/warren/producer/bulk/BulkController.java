package dev.warren.producer.bulk;

import dev.warren.engine.api.BulkApi;
import dev.warren.engine.api.BulkApi.BulkBody;
import dev.warren.engine.api.BulkApi.BulkListView;
import dev.warren.engine.api.BulkApi.BulkView;
import dev.warren.engine.api.BulkApi.DryRunView;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts, lists and stops bulk operations. Blocks for the database. */
@RestController
@RequestMapping(path = BulkController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public record BulkController(BulkApi bulk, ReadLimiter readLimiter, ObjectBody body) {

  static final String PATH = "/api/v1/bulk";

  /** Answers 200 to a dry run, and 202 if an operation begins. */
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("bulk.start")
  @Operation(
      summary =
          "Cancel, retry, delete, erase, resume or fail all tasks that match, after a dry run")
  @JsonBody(BulkBody.class)
  @ApiResponse(
      responseCode = "200",
      description = "The dry run",
      content = @Content(schema = @Schema(implementation = DryRunView.class)))
  @ApiResponse(
      responseCode = "202",
      description = "It begins",
      content = @Content(schema = @Schema(implementation = BulkView.class)))
  ResponseEntity<?> post(HttpServletRequest request) {
    BulkBody wanted = body.bind(request, BulkBody.class);
    Scope needed =
        switch (wanted.action()) {
          case "retry" -> Scope.SUBMIT;
          case "resume" -> Scope.OPERATE;
          default -> Scope.CANCEL;
        };
    needed.require();
    if (wanted.dryRun()) {
      AuditNote.unchanged(request);
      return ResponseEntity.ok(
          readLimiter.call(
              () -> bulk.dryRun(new RestCaller(request), wanted, Scope.READ.isGranted())));
    }
    BulkView begun =
        readLimiter.call(() -> RestCaller.change(request, by -> bulk.start(by, wanted)));
    return ResponseEntity.accepted()
        .location(URI.create(BasePath.of(request) + PATH + "/" + begun.id()))
        .body(begun);
  }

  @GetMapping
  @Operation(summary = "List bulk operations, the newest first")
  BulkListView list(
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {
    return readLimiter.call(() -> bulk.list(cursor, Parameters.pageSize(limit)));
  }

  @GetMapping("/{id}")
  @Operation(summary = "Ask for a bulk operation")
  BulkView get(@PathVariable String id) {
    UUID operation = Parameters.id(id);
    return readLimiter.call(() -> bulk.find(operation));
  }

  /** Ends an operation after its current batch. It has no effect on one that has ended. */
  @PostMapping("/{id}/stop")
  @Audited("bulk.stop")
  @Operation(summary = "Stop a bulk operation")
  BulkView stop(@PathVariable String id, HttpServletRequest request) {
    UUID operation = Parameters.id(id);
    return readLimiter.call(() -> RestCaller.change(request, by -> bulk.stop(by, operation)));
  }
}
