package dev.warren.producer.task;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.task.Idempotency;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.wire.RefusalException;
import dev.warren.wire.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Accepts tasks. {@link SubmitAnswers} decides how a call waits for database and broker. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class SubmitController {

  private final InflightBytes inflight;
  private final RequestBody body;
  private final TaskReader reader;
  private final Submissions submissions;
  private final SubmitAnswers answers;
  private final TaskWatch taskWatch;
  private final Duration maxWait;

  SubmitController(
      InflightBytes inflight,
      RequestBody body,
      TaskReader reader,
      Submissions submissions,
      SubmitAnswers answers,
      TaskWatch taskWatch,
      ProducerProperties properties) {
    this.inflight = inflight;
    this.body = body;
    this.reader = reader;
    this.submissions = submissions;
    this.answers = answers;
    this.taskWatch = taskWatch;
    this.maxWait = properties.maxWait();
  }

  /**
   * Accepts a task: 202 once it is stored and the broker has confirmed it, or the relay will
   * publish it. With {@code wait}: 200 if the task finishes in time.
   */
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Submit a task")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = NewTaskBody.class)))
  @SubmitsWork
  @ApiResponse(
      responseCode = "200",
      description = "It has finished within the wait",
      useReturnTypeSchema = true)
  @Nullable TaskView submit(
      @Parameter(
              description =
                  "how long to wait for the task's end: as 10, 10s or 500ms; or send Prefer: wait=10")
          @RequestParam(required = false)
          @Nullable String wait,
      HttpServletRequest request,
      HttpServletResponse response) {
    Duration limit = wait == null ? preferredWait(request) : Parameters.wait(wait, maxWait);
    AwaitedTask awaited = new AwaitedTask(taskWatch, limit);
    InflightBytes.Share memory = inflight.open();
    try {
      byte[] bytes = body.read(request, memory);
      Idempotency idempotency = IdempotencyKey.of(request, bytes);
      NewTask task = read(StrictJson.read(bytes), idempotency);
      CompletableFuture<Submitted> submitted =
          submissions.submit(task, idempotency, awaited::watch);
      submitted.whenComplete((done, failure) -> memory.close());
      return answers.to(
          request, response, task.queue(), awaited.finished(submitted), limit, awaited::cancel);
    } catch (RuntimeException | Error e) {
      memory.close();
      throw e;
    }
  }

  /** A repeated request gets its first answer, also if its expiry has passed since. */
  private NewTask read(JsonNode call, @Nullable Idempotency idempotency) {
    try {
      return reader.read(call);
    } catch (RefusalException refusal) {
      if (idempotency == null
          || !submissions.knows(idempotency).exceptionally(down -> false).join()) {
        throw refusal;
      }
      return reader.readRepeated(call);
    }
  }

  private Duration preferredWait(HttpServletRequest request) {
    return Parameters.preferredWait(
        String.join(",", Collections.list(request.getHeaders("Prefer"))), maxWait);
  }
}
