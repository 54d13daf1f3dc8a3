package dev.warren.producer.deadletter;

import dev.warren.producer.audit.Audited;
import dev.warren.producer.deadletter.DeadLetterController.DeadLetterListView;
import dev.warren.producer.deadletter.DeadLetterController.DoneView;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.security.Principal;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.JsonNodeFactory;

/** The deprecated routes to the dead letters of a queue. {@link DeadLetterController} answers. */
@RestController
@RequestMapping(
    path = "/api/v1/queues/{name}/quarantine",
    produces = MediaType.APPLICATION_JSON_VALUE)
record QuarantineController(DeadLetterController letters) {

  private static final String INSTEAD = "Use the same operation of /api/v1/dead-letters/{queue}.";

  @GetMapping
  @Operation(summary = "List dead letters", description = INSTEAD, deprecated = true)
  DeadLetterListView list(
      @PathVariable String name,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      Principal caller) {
    return answer(() -> letters.list(name, limit, caller));
  }

  @GetMapping("/{key}")
  @Operation(summary = "Get a dead letter", description = INSTEAD, deprecated = true)
  DeadLetterView one(@PathVariable String name, @PathVariable String key, Principal caller) {
    return answer(() -> letters.one(name, key, caller));
  }

  /** Ignores the request's body. */
  @PostMapping("/{key}/requeue")
  @Audited("dead-letter.requeue")
  @Operation(summary = "Requeue a dead letter", description = INSTEAD, deprecated = true)
  DoneView requeue(
      @PathVariable String name, @PathVariable String key, HttpServletRequest request) {
    return answer(
        () -> letters.requeueWith(JsonNodeFactory.instance.objectNode(), name, key, request));
  }

  @DeleteMapping("/{key}")
  @Audited("dead-letter.drop")
  @Operation(summary = "Drop a dead letter", description = INSTEAD, deprecated = true)
  DoneView drop(@PathVariable String name, @PathVariable String key, HttpServletRequest request) {
    return answer(() -> letters.drop(name, key, request));
  }

  @PostMapping("/requeue")
  @Audited("dead-letter.requeue")
  @Operation(summary = "Requeue the oldest dead letters", description = INSTEAD, deprecated = true)
  DoneView requeueAll(
      @PathVariable String name,
      @QueryParam("how many at most. Default: 1000") @Min(1) @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      HttpServletRequest request) {
    return answer(() -> letters.requeueAll(name, null, null, limit, request));
  }

  @DeleteMapping
  @Audited("dead-letter.drop")
  @Operation(summary = "Drop the oldest dead letters", description = INSTEAD, deprecated = true)
  DoneView dropAll(
      @PathVariable String name,
      @QueryParam("how many at most. Default: 1000") @Min(1) @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      HttpServletRequest request) {
    return answer(() -> letters.dropAll(name, null, null, limit, request));
  }

  /** Callers of these routes know a busy queue by another type of problem. */
  private static <T> T answer(Supplier<T> call) {
    try {
      return call.get();
    } catch (ProblemException e) {
      if (e.type().equals(Problem.DEAD_LETTERS_BUSY.type())) {
        throw new ProblemException(Problem.QUARANTINE_BUSY, String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }
}
