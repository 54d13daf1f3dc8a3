package dev.warren.producer.limit;

import dev.warren.engine.api.LimitsApi;
import dev.warren.engine.api.LimitsApi.KeysView;
import dev.warren.engine.api.LimitsApi.LimitView;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.flow.LimitBody;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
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
record LimitController(
    LimitsApi limits, SchedulesApi schedules, ObjectBody body, ReadLimiter readLimiter) {

  private static final int MAX_USERS = 100;

  /** All limits, by name. */
  record LimitsView(List<LimitView> limits) {}

  @GetMapping("/limits")
  @Operation(summary = "List the limits, with their use")
  LimitsView listLimits() {
    return new LimitsView(readLimiter.call(limits::list));
  }

  @GetMapping("/limits/{name}")
  @Operation(summary = "Ask for a limit")
  ResponseEntity<LimitView> getLimit(@PathVariable String name) {
    return answer(HttpStatus.OK, name);
  }

  private ResponseEntity<LimitView> answer(HttpStatus status, String name) {
    LimitsApi.Tagged limit = readLimiter.call(() -> limits.get(name));
    return ResponseEntity.status(status).eTag(limit.tag()).body(limit.view());
  }

  @PutMapping(path = "/limits/{name}", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("limit.put")
  @Operation(summary = "Create or replace a limit, while its tasks flow")
  @JsonBody(LimitBody.class)
  @ApiResponse(responseCode = "200", description = "It is replaced", useReturnTypeSchema = true)
  @ApiResponse(responseCode = "201", description = "It is new", useReturnTypeSchema = true)
  ResponseEntity<LimitView> putLimit(@PathVariable String name, HttpServletRequest request) {
    if (ObjectBody.isEmpty(request)) {
      throw new ProblemException(
          Problem.MALFORMED_JSON,
          "the body is empty; send the limit, or {} for one without values");
    }
    JsonNode given = body.read(request, LimitBody.class);
    boolean isNew = RestCaller.change(request, by -> limits.put(by, name, given));
    return answer(isNew ? HttpStatus.CREATED : HttpStatus.OK, name);
  }

  @DeleteMapping("/limits/{name}")
  @Audited("limit.delete")
  @Operation(summary = "Delete a limit, which frees its tasks")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void deleteLimit(@PathVariable String name, HttpServletRequest request) {
    if (!RestCaller.change(request, by -> limits.delete(by, name))) {
      throw LimitsApi.unknown(name);
    }
  }

  /**
   * What would run without a limit after its deletion.
   *
   * @param schedules the ids of the first 100 schedules whose tasks name it
   */
  record LimitUsersView(List<String> schedules) {}

  @GetMapping("/limits/{name}/users")
  @Operation(summary = "List the schedules that name a limit")
  LimitUsersView listLimitUsers(@PathVariable String name) {
    if (!limits.exists(name)) {
      throw LimitsApi.unknown(name);
    }
    return new LimitUsersView(readLimiter.call(() -> schedules.under(name, MAX_USERS)));
  }

  @GetMapping("/keys")
  @Operation(summary = "List the keys with the most waiting tasks")
  KeysView listKeys(
      @QueryParam("only keys under the limit of this name") @Nullable String under,
      @Parameter(
              description = "true: only keys that a failed task has stopped",
              schema = @Schema(type = "boolean"))
          @RequestParam(required = false)
          @Nullable String stopped) {
    boolean onlyStopped = Parameters.flag("stopped", stopped, false);
    if (under != null && !limits.exists(under)) {
      throw Parameters.invalid(
          "under", "must be the name of a limit; GET /api/v1/limits lists them");
    }
    return readLimiter.call(() -> limits.backlogs(under, onlyStopped));
  }
}
