package dev.warren.producer.task;

import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.wire.StrictJson;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.UUID;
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
record RetryController(
    TasksApi api,
    RequestBody body,
    TaskLookup tasks,
    ReadLimiter readLimiter,
    SubmitAnswers answers) {

  /** Answers like the submission of a task. */
  @PostMapping("/{id}/retry")
  @Operation(summary = "Submit a finished task once more, as a new one")
  @JsonBody(value = TasksApi.ChangedTaskBody.class, required = false)
  @SubmitsWork
  @Nullable TaskView retry(
      @PathVariable String id,
      @QueryParam("true: refuse a task that has run again already, alone or with its parent")
          @Nullable String unlessRetried,
      HttpServletRequest request,
      HttpServletResponse response) {
    UUID task = Parameters.id(id);
    boolean once = Parameters.flag("unlessRetried", unlessRetried, false);
    return answers.to(
        request,
        response,
        Duration.ZERO,
        memory -> {
          byte[] bytes = ObjectBody.isEmpty(request) ? new byte[0] : body.read(request, memory);
          JsonNode change = bytes.length == 0 ? NullNode.getInstance() : StrictJson.read(bytes);
          Idempotency key = IdempotencyKey.of(request, change.isNull() ? new byte[0] : bytes);
          StoredTask earlier = tasks.known(task).orElseThrow(() -> notStored(tasks.observed(task)));
          TasksApi.Retry retry = new TasksApi.Retry(null, change, key, once);
          return readLimiter.call(() -> api.retry(new RestCaller(request), earlier, retry));
        });
  }

  private static ProblemException notStored(StoredTask task) {
    return new ProblemException(
            Problem.NOT_STORED,
            "this task went straight to its queue, so the store does not have its arguments; let its program send it again, or use stored tasks there")
        .with("id", task.id());
  }
}
