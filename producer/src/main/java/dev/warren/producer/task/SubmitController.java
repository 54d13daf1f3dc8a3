package dev.warren.producer.task;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.Idempotency;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.wire.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Accepts tasks. {@link SubmitAnswers} decides how a call waits for database and broker. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
record SubmitController(
    RequestBody body, TasksApi tasks, SubmitAnswers answers, ProducerProperties properties) {

  /**
   * Accepts a task: 202 once it is stored and the broker has confirmed it, or the relay will
   * publish it. With {@code wait}: 200 if the task finishes in time.
   */
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Submit a task")
  @JsonBody(NewTaskBody.class)
  @SubmitsWork
  @ApiResponse(
      responseCode = "200",
      description = "It has finished within the wait",
      useReturnTypeSchema = true)
  @Nullable TaskView submit(
      @QueryParam(
              "how long to wait for the task's end: as 10, 10s or 500ms; or send Prefer: wait=10")
          @Nullable String wait,
      HttpServletRequest request,
      HttpServletResponse response) {
    Duration limit =
        wait == null ? preferredWait(request) : Parameters.wait(wait, properties.maxWait());

    return answers.to(
        request,
        response,
        limit,
        memory -> {
          byte[] bytes = body.read(request, memory);
          Idempotency idempotency = IdempotencyKey.of(request, bytes);
          return tasks.submit(StrictJson.read(bytes), idempotency, limit);
        });
  }

  private Duration preferredWait(HttpServletRequest request) {
    return Parameters.preferredWait(
        String.join(",", Collections.list(request.getHeaders("Prefer"))), properties.maxWait());
  }
}
