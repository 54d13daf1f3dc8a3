package dev.warren.producer.limit;

import dev.warren.engine.api.LimitsApi;
import dev.warren.engine.api.LimitsApi.KeyLimitView;
import dev.warren.engine.api.LimitsApi.KeyLimitsView;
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
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/**
 * Shows and changes the numbers that single keys have under a limit. A key is a parameter, because
 * it may be any text.
 */
@RestController
@RequestMapping(path = "/api/v1/limits/{name}/keys", produces = MediaType.APPLICATION_JSON_VALUE)
record KeyLimitController(LimitsApi limits, ObjectBody body, ReadLimiter readLimiter) {

  @GetMapping
  @Operation(summary = "List the keys that have their own numbers under a limit")
  KeyLimitsView listKeyLimits(
      @PathVariable String name, @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {
    return readLimiter.call(() -> limits.listKeys(name, cursor, Parameters.PAGE));
  }

  @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("limit.put")
  @Operation(summary = "Give one key its own numbers under a limit")
  @JsonBody(LimitBody.PerKeyBody.class)
  KeyLimitView putKeyLimit(
      @PathVariable String name,
      @Parameter(description = "the key", required = true) @RequestParam(required = false)
          @Nullable String key,
      HttpServletRequest request) {
    String own = LimitsApi.requireKey(key);
    if (ObjectBody.isEmpty(request)) {
      throw new ProblemException(
          Problem.MALFORMED_JSON, "the body is empty; send the key's numbers");
    }
    JsonNode given = body.read(request, LimitBody.PerKeyBody.class);
    return RestCaller.change(request, by -> limits.putKey(by, name, own, given));
  }

  /** A key without numbers of its own is no error. */
  @DeleteMapping
  @Audited("limit.delete")
  @Operation(summary = "Take a key's own numbers away")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void deleteKeyLimit(
      @PathVariable String name,
      @Parameter(description = "the key", required = true) @RequestParam(required = false)
          @Nullable String key,
      HttpServletRequest request) {
    if (!limits.exists(name)) {
      throw LimitsApi.unknown(name);
    }
    RestCaller.change(request, by -> limits.deleteKey(by, name, LimitsApi.requireKey(key)));
  }
}
