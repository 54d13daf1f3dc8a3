package dev.warren.producer.limit;

import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.Limit;
import dev.warren.engine.flow.LimitBody;
import dev.warren.engine.flow.Limits;
import dev.warren.engine.request.RequestBinder;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.wire.Turn;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Shows and changes limits, and the keys whose tasks wait. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
final class LimitController {

  private static final int MOST_KEYS = 50;

  private final Limits limits;
  private final FlowReads reads;
  private final ObjectBody body;
  private final RequestBinder binder;
  private final ReadLimiter readLimiter;
  private final Clock clock;

  /** All limits, by name. */
  record LimitsView(List<LimitView> limits) {}

  /** Up to 50 keys, those with the most waiting tasks first. */
  record KeysView(List<FlowReads.KeyBacklog> keys) {}

  LimitController(
      Limits limits,
      FlowReads reads,
      ObjectBody body,
      RequestBinder binder,
      ReadLimiter readLimiter,
      Clock clock) {
    this.limits = limits;
    this.reads = reads;
    this.body = body;
    this.binder = binder;
    this.readLimiter = readLimiter;
    this.clock = clock;
  }

  @GetMapping("/limits")
  @Operation(summary = "List the limits, with their use")
  LimitsView listLimits() {
    return new LimitsView(
        readLimiter.call(() -> reads.uses(clock.instant())).entrySet().stream()
            .map(one -> LimitView.of(one.getKey(), one.getValue()))
            .toList());
  }

  @GetMapping("/limits/{name}")
  @Operation(summary = "Ask for a limit")
  LimitView getLimit(@PathVariable String name) {
    return listLimits().limits.stream()
        .filter(limit -> limit.name().equals(name))
        .findAny()
        .orElseThrow(LimitController::unknown);
  }

  @PutMapping(path = "/limits/{name}", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("limit.put")
  @Operation(summary = "Create or replace a limit, while its tasks flow")
  @RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = LimitBody.class)))
  @ApiResponse(responseCode = "200", description = "It is replaced", useReturnTypeSchema = true)
  @ApiResponse(responseCode = "201", description = "It is new", useReturnTypeSchema = true)
  ResponseEntity<LimitView> putLimit(@PathVariable String name, HttpServletRequest request) {
    if (ObjectBody.isEmpty(request)) {
      throw new ProblemException(
          Problem.MALFORMED_JSON,
          "the body is empty; send the limit, or {} for one without values");
    }
    JsonNode given = body.read(request, LimitBody.class);
    Limit limit = LimitBody.read(name, given, binder);
    AuditNote.add(request, given.toString());
    boolean isNew = limits.put(name, limit);
    return ResponseEntity.status(isNew ? HttpStatus.CREATED : HttpStatus.OK).body(getLimit(name));
  }

  @DeleteMapping("/limits/{name}")
  @Audited("limit.delete")
  @Operation(summary = "Delete a limit, which frees its tasks")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void deleteLimit(@PathVariable String name) {
    if (!Turn.NAME.matcher(name).matches() || !limits.delete(name)) {
      throw unknown();
    }
  }

  @GetMapping("/keys")
  @Operation(summary = "List the keys with the most waiting tasks")
  KeysView listKeys(
      @Parameter(description = "only keys under the limit of this name")
          @RequestParam(required = false)
          @Nullable String under,
      @Parameter(
              description = "true: only keys that a failed task has stopped",
              schema = @Schema(type = "boolean"))
          @RequestParam(required = false)
          @Nullable String stopped) {
    if (stopped != null && !Set.of("true", "false").contains(stopped)) {
      throw Parameters.invalid("stopped", "must be true or false");
    }
    if (under != null && !(Turn.NAME.matcher(under).matches() && limits.hasLimit(under))) {
      throw Parameters.invalid(
          "under", "must be the name of a limit; GET /api/v1/limits lists them");
    }
    return new KeysView(
        readLimiter.call(() -> reads.longest(under, "true".equals(stopped), MOST_KEYS)));
  }

  static ProblemException unknown() {
    return new ProblemException(
        Problem.LIMIT_NOT_FOUND, "no limit has this name; GET /api/v1/limits lists them");
  }
}
