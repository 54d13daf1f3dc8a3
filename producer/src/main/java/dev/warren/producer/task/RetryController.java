package dev.warren.producer.task;

import dev.warren.engine.accept.OptionsBody;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.wire.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Submits the call of a finished task again, as a new task. The finished task never changes. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class RetryController {

  private final InflightBytes inflight;
  private final RequestBody body;
  private final TaskLookup tasks;
  private final Retries retries;
  private final ObservedLookup observed;
  private final ReadLimiter readLimiter;
  private final Submissions submissions;
  private final SubmitAnswers answers;

  RetryController(
      Retries retries,
      InflightBytes inflight,
      RequestBody body,
      TaskLookup tasks,
      ObservedLookup observed,
      ReadLimiter readLimiter,
      Submissions submissions,
      SubmitAnswers answers) {
    this.retries = retries;
    this.inflight = inflight;
    this.body = body;
    this.tasks = tasks;
    this.observed = observed;
    this.readLimiter = readLimiter;
    this.submissions = submissions;
    this.answers = answers;
  }

  /** The members that replace those of the earlier call. The result is bound as a task. */
  @Schema(name = "ChangedTask", additionalProperties = AdditionalPropertiesValue.FALSE)
  record ChangedTaskBody(
      @Schema(description = "positional arguments") @Nullable List<JsonNode> args,
      @Schema(description = "keyword arguments") @Nullable Map<String, JsonNode> kwargs,
      @Nullable JsonNode queue,
      @Nullable OptionsBody options,
      @Schema(description = "the step of a durable task that runs again first; stands alone")
          @Nullable String from) {}

  /** Answers like the submission of a task. */
  @PostMapping("/{id}/retry")
  @Operation(summary = "Submit a finished task once more, as a new one")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = ChangedTaskBody.class)))
  @SubmitsWork
  @Nullable TaskView retry(
      @PathVariable String id,
      @Parameter(
              description =
                  "true: refuse a task that has run again already, alone or with its parent")
          @RequestParam(required = false)
          @Nullable String unlessRetried,
      HttpServletRequest request,
      HttpServletResponse response) {
    UUID task = Parameters.id(id);
    if (unlessRetried != null && !unlessRetried.matches("true|false")) {
      throw Parameters.invalid("unlessRetried", "must be true or false");
    }
    InflightBytes.Share memory = inflight.open();
    try {
      byte[] bytes = ObjectBody.isEmpty(request) ? new byte[0] : body.read(request, memory);
      JsonNode change = bytes.length == 0 ? NullNode.getInstance() : StrictJson.read(bytes);
      Idempotency key = IdempotencyKey.of(request, change.isNull() ? new byte[0] : bytes);
      StoredTask earlier = tasks.known(task).orElseThrow(() -> notStored(observed.find(task)));
      Retries.Request retry = read(change, key, "true".equals(unlessRetried));
      CompletableFuture<Submitted> submitted = readLimiter.call(() -> submit(earlier, retry));
      submitted.whenComplete((done, failure) -> memory.close());
      String queue = change.path("queue").asString(earlier.queue());
      return answers.to(request, response, queue, submitted, Duration.ZERO, () -> {});
    } catch (RuntimeException | Error e) {
      memory.close();
      throw e;
    }
  }

  private static Retries.Request read(
      JsonNode change, @Nullable Idempotency key, boolean unlessRetried) {
    FieldErrors errors = new FieldErrors();
    if (change.has("from") && (change.size() > 1 || !change.path("from").isString())) {
      errors.add("/from", "must be the name of a step, without other members");
    } else if (change.isObject() || change.isNull()) {
      errors.requireKnown(change, "", RequestBinder.names(ChangedTaskBody.class));
    } else {
      errors.add("", "must be an object");
    }
    errors.raise();
    String from = change.path("from").stringValue(null);
    return new Retries.Request(
        null, change.isNull() || from != null ? null : change, from, key, unlessRetried);
  }

  /**
   * A full queue refuses a plain retry, as it does any submission. The others wait in the store.
   */
  private CompletableFuture<Submitted> submit(StoredTask earlier, Retries.Request retry) {
    if (retry.from() != null || retry.unlessRetried()) {
      return CompletableFuture.completedFuture(retries.store(earlier, retry));
    }
    retries.requireRetryable(earlier, retry);
    JsonNode change = retry.change();
    return change != null
        ? submissions.submit(retries.changes().read(earlier, change), retry.key())
        : submissions.again(earlier, retry.key());
  }

  private static ProblemException notStored(StoredTask task) {
    return new ProblemException(
            Problem.NOT_STORED,
            "this task went straight to its queue, so the store does not have its arguments; let its program send it again, or use stored tasks there")
        .with("id", task.id());
  }
}
