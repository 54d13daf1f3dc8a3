package dev.warren.producer.task;

import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.StepMachine;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequestBody;
import dev.warren.producer.web.SubmitsWork;
import dev.warren.schedule.Hash;
import dev.warren.wire.Payloads;
import dev.warren.wire.StrictJson;
import dev.warren.wire.WireFormat;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Gives signals to durable tasks. Blocks for the database. */
@RestController
@RequestMapping(produces = MediaType.APPLICATION_JSON_VALUE)
final class SignalController {
  private final TaskLookup tasks;
  private final DurableTasks durable;
  private final ReadLimiter readLimiter;
  private final InflightBytes inflight;
  private final RequestBody body;
  private final JsonMapper json;
  private final Payloads payloads;

  SignalController(
      TaskLookup tasks,
      DurableTasks durable,
      ReadLimiter readLimiter,
      InflightBytes inflight,
      RequestBody body,
      WireFormat wire) {
    this.tasks = tasks;
    this.durable = durable;
    this.readLimiter = readLimiter;
    this.inflight = inflight;
    this.body = body;
    this.json = wire.mapper();
    this.payloads = wire.payloads();
  }

  /** A signal that is stored. */
  public record SignalView(UUID id, String signal) {}

  /** The body is the signal's value. 202: the task's next wait for this signal takes it. */
  @PostMapping(
      path = TaskController.PATH + "/{id}/signals/{name}",
      consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Give a signal to a durable task")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      required = true,
      description = "the signal's value: any JSON but null",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = Object.class)))
  @SubmitsWork
  @Audited("task.signal")
  ResponseEntity<SignalView> signal(
      @PathVariable String id, @PathVariable String name, HttpServletRequest request) {
    return give(tasks.own(Parameters.id(id)), name, request);
  }

  /** As above, with any name, and also to the task that holds a unique key. */
  @PostMapping(path = "/api/v1/signals", consumes = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Give a signal to a durable task, by its id or its unique key")
  @io.swagger.v3.oas.annotations.parameters.RequestBody(
      required = true,
      description = "the signal's value: any JSON but null",
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = Object.class)))
  @SubmitsWork
  @Audited("task.signal")
  ResponseEntity<SignalView> addressSignal(
      @Parameter(description = "the signal's name", required = true) @RequestParam(required = false)
          @Nullable String name,
      @Parameter(description = "the id of the receiver") @RequestParam(required = false)
          @Nullable String to,
      @Parameter(description = "the task name of the receiver, with unique")
          @RequestParam(required = false)
          @Nullable String task,
      @Parameter(description = "the unique key of the receiver, with task")
          @RequestParam(required = false)
          @Nullable String unique,
      HttpServletRequest request) {
    if (name == null) {
      throw Parameters.invalid("name", "is required");
    }
    UUID receiver;
    if (to != null && task == null && unique == null) {
      receiver = tasks.own(Parameters.id("to", to));
    } else if (to == null && task != null && unique != null) {
      receiver =
          readLimiter
              .call(() -> durable.holder(task, unique))
              .orElseThrow(
                  () ->
                      new ProblemException(
                          Problem.TASK_NOT_FOUND, "no task of this name holds this unique key"));
    } else {
      throw Parameters.invalid("to", "must be given, or else both task and unique");
    }
    AuditNote.add(request, "to " + receiver);
    return give(receiver, name, request);
  }

  private ResponseEntity<SignalView> give(UUID task, String name, HttpServletRequest request) {
    IdempotencyKey given = IdempotencyKey.of(request);
    UUID key = given == null ? UUID.randomUUID() : Hash.uuid(task, name + "\n" + given.key());
    StepMachine.Signalled outcome;
    try (InflightBytes.Share memory = inflight.open()) {
      JsonNode sent = StrictJson.read(body.read(request, memory));
      tasks.find(task); // it may still be in the intake
      JsonNode value = payloads.cipher(key.toString()).value(sent);
      String text = new String(json.writeValueAsBytes(value), StandardCharsets.UTF_8);
      outcome = readLimiter.call(() -> durable.signal(task, key, name, text, sent));
    } catch (IllegalArgumentException e) {
      throw Parameters.invalid(String.valueOf(e.getMessage()));
    }
    String refusal = StepMachine.refusal(outcome);
    if (refusal != null) {
      throw new ProblemException(problem(outcome), refusal).with("id", task);
    }
    ResponseEntity.BodyBuilder answer =
        ResponseEntity.status(HttpStatus.ACCEPTED)
            .location(URI.create(BasePath.of(request) + TaskController.PATH + "/" + task));
    if (outcome == StepMachine.Signalled.REPEATED) {
      answer.header(IdempotencyKey.REPLAYED, "true");
      AuditNote.unchanged(request);
    }
    return answer.body(new SignalView(task, name));
  }

  private static Problem problem(StepMachine.Signalled outcome) {
    return switch (outcome) {
      case NO_SUCH_TASK -> Problem.TASK_NOT_FOUND;
      case PART_OF_GROUP -> Problem.PART_OF_GROUP;
      case TOO_MANY -> Problem.TOO_MANY_SIGNALS;
      default -> Problem.ALREADY_TERMINAL;
    };
  }
}
