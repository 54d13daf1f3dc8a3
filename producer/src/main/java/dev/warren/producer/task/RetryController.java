package dev.warren.producer.task;

import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.wire.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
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
  private final Repairs repairs;
  private final ObservedLookup observed;
  private final RetryBodyReader reader;
  private final Submissions submissions;
  private final SubmitAnswers answers;

  RetryController(
      Repairs repairs,
      InflightBytes inflight,
      RequestBody body,
      TaskLookup tasks,
      ObservedLookup observed,
      RetryBodyReader reader,
      Submissions submissions,
      SubmitAnswers answers) {
    this.repairs = repairs;
    this.inflight = inflight;
    this.body = body;
    this.tasks = tasks;
    this.observed = observed;
    this.reader = reader;
    this.submissions = submissions;
    this.answers = answers;
  }

  /** Answers like the submission of a task. */
  @PostMapping("/{id}/retry")
  @Operation(summary = "Submit a finished task once more, as a new one")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = RetryBodyReader.ChangedTaskBody.class)))
  @SubmitsWork
  @Nullable TaskView retry(
      @PathVariable String id, HttpServletRequest request, HttpServletResponse response) {
    UUID task = Parameters.id(id);
    InflightBytes.Share memory = inflight.open();
    try {
      byte[] bytes = ObjectBody.isEmpty(request) ? new byte[0] : body.read(request, memory);
      JsonNode change = bytes.length == 0 ? NullNode.getInstance() : StrictJson.read(bytes);
      Idempotency idempotency = IdempotencyKey.of(request, change.isNull() ? new byte[0] : bytes);
      boolean isFromStep = change.has("from");
      StoredTask earlier = finished(task, isFromStep, !change.isNull() && !isFromStep);
      NewTask changed = change.isNull() || isFromStep ? null : reader.read(earlier, change);
      CompletableFuture<Submitted> submitted =
          isFromStep
              ? CompletableFuture.completedFuture(reader.fromStep(earlier, change, idempotency))
              : changed == null
                  ? again(earlier, idempotency)
                  : submissions.submit(changed, idempotency);
      submitted.whenComplete((done, failure) -> memory.close());
      String queue = changed == null ? earlier.queue() : changed.queue();
      return answers.to(request, response, queue, submitted, Duration.ZERO, () -> {});
    } catch (RuntimeException | Error e) {
      memory.close();
      throw e;
    }
  }

  /** A changed call is judged as it is then, when it is read. */
  private StoredTask finished(UUID id, boolean isFromStep, boolean isChanged) {
    StoredTask earlier = tasks.known(id).orElseThrow(() -> notStored(observed.find(id)));
    Repairs.Obstacle obstacle = repairs.againstRetry(earlier, isFromStep);
    if (obstacle == null) {
      return earlier;
    }
    if (obstacle.reason().equals(Repairs.Obstacle.REFUSED)) {
      if (isChanged) {
        return earlier;
      }
      throw new ProblemException(Problem.INVALID_TASK, obstacle.detail());
    }
    throw earlier.part() != null
        ? new ProblemException(Problem.PART_OF_GROUP, obstacle.detail())
            .with("group", earlier.part().group())
        : new ProblemException(Problem.NOT_TERMINAL, obstacle.detail())
            .with("state", earlier.state());
  }

  private CompletableFuture<Submitted> again(
      StoredTask earlier, @Nullable Idempotency idempotency) {
    return submissions
        .again(earlier, idempotency)
        .thenApply(
            again -> {
              if (again == null) {
                throw argumentsRemoved(earlier.id());
              }
              return again;
            });
  }

  static ProblemException argumentsRemoved(UUID task) {
    return new ProblemException(
            Problem.ARGUMENTS_REMOVED,
            "the arguments of this task are removed (warren.producer.max-finished-bytes); post it"
                + " anew")
        .with("id", task);
  }

  private static ProblemException notStored(StoredTask task) {
    return new ProblemException(
            Problem.NOT_STORED,
            "this task went straight to its queue, so the store does not have its arguments; let its program send it again, or use stored tasks there")
        .with("id", task.id());
  }
}
