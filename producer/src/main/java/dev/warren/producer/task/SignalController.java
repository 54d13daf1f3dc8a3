package dev.warren.producer.task;

import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.schedule.Hash;
import dev.warren.wire.StrictJson;
import dev.warren.wire.codec.Json;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Gives signals to durable tasks. Blocks for the database. */
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
record SignalController(
    TasksApi api,
    TaskLookup tasks,
    ReadLimiter readLimiter,
    InflightBytes inflight,
    RequestBody body,
    SubmitAnswers answers) {

  /** A signal that is stored. */
  public record SignalView(UUID id, String signal) {}

  /** The body is the signal's value. 202: the task's next wait for this signal takes it. */
  @PostMapping(
      path = TaskController.PATH + "/{id}/signals/{name}",
      consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Give a signal to a durable task")
  @JsonBody(value = Object.class, description = "the signal's value: any JSON but null")
  @SubmitsWork
  @Audited("task.signal")
  ResponseEntity<SignalView> signal(
      @PathVariable String id, @PathVariable String name, HttpServletRequest request) {
    return give(tasks.own(Parameters.id(id)), name, "", request);
  }

  /** As above, with any name, and also to the task that holds a unique key. */
  @PostMapping(path = "/api/v1/signals", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Give a signal to a durable task, by its id or its unique key")
  @JsonBody(value = Object.class, description = "the signal's value: any JSON but null")
  @SubmitsWork
  @Audited("task.signal")
  ResponseEntity<SignalView> addressSignal(
      @Parameter(description = "the signal's name", required = true) @RequestParam(required = false)
          @Nullable String name,
      @QueryParam("the id of the receiver") @Nullable String to,
      @QueryParam("the task name of the receiver, with unique") @Nullable String task,
      @QueryParam("the unique key of the receiver, with task") @Nullable String unique,
      HttpServletRequest request) {
    if (name == null) {
      throw Parameters.invalid("name", "is required");
    }
    UUID receiver;
    if (to != null && task == null && unique == null) {
      receiver = tasks.own(Parameters.id("to", to));
    } else if (to == null && task != null && unique != null) {
      receiver = readLimiter.call(() -> api.holder(task, unique));
    } else {
      throw Parameters.invalid("to", "must be given, or else both task and unique");
    }
    return give(receiver, name, "to " + receiver, request);
  }

  /** Answers with the task that carries the signal, as the submission of any task does. */
  @PostMapping(path = "/api/v1/signals/start", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Give a signal to the holder of a unique key, and start it if there is none")
  @JsonBody(TasksApi.SignalOrStartBody.class)
  @SubmitsWork
  @Nullable TaskView signalOrStart(HttpServletRequest request, HttpServletResponse response) {
    return answers.to(
        request,
        response,
        Duration.ZERO,
        memory -> {
          byte[] bytes = body.read(request, memory);
          return api.signalOrStart(StrictJson.read(bytes), IdempotencyKey.of(request, bytes));
        });
  }

  private ResponseEntity<SignalView> give(
      UUID task, String name, String note, HttpServletRequest request) {
    IdempotencyKey given = IdempotencyKey.of(request);
    UUID key = given == null ? UUID.randomUUID() : Hash.uuid(task, name + "\n" + given.key());
    boolean isNew;
    try (InflightBytes.Share memory = inflight.open()) {
      String value =
          Json.forTrees().writeValueAsString(StrictJson.read(body.read(request, memory)));
      isNew =
          readLimiter.call(
              () -> RestCaller.change(request, by -> api.signal(by, task, key, name, value)));
    }
    if (isNew) {
      AuditNote.add(request, note);
    }
    return IdempotencyKey.accepted(BasePath.of(request) + TaskController.PATH + "/" + task, !isNew)
        .body(new SignalView(task, name));
  }
}
