package dev.warren.producer.task;

import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.request.StrictJson;
import dev.warren.engine.task.StoredTask;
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
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the steps of durable tasks, and gives them signals. Blocks for the database. */
@RestController
@RequestMapping(path = TaskController.PATH + "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
final class StepController {
  private final TaskLookup tasks;
  private final StepStore store;
  private final DurableTasks durable;
  private final ReadLimiter readLimiter;
  private final InflightBytes inflight;
  private final RequestBody body;
  private final JsonMapper json;
  private final Payloads payloads;

  StepController(
      TaskLookup tasks,
      StepStore store,
      DurableTasks durable,
      ReadLimiter readLimiter,
      InflightBytes inflight,
      RequestBody body,
      WireFormat wire) {
    this.tasks = tasks;
    this.store = store;
    this.durable = durable;
    this.readLimiter = readLimiter;
    this.inflight = inflight;
    this.body = body;
    this.json = wire.mapper();
    this.payloads = wire.payloads();
  }

  /** A task that is not durable has none. A page ends early if its values are large. */
  @GetMapping("/steps")
  @Operation(summary = "List the steps of a durable task")
  StepsView steps(
      @PathVariable String id,
      @Parameter(description = "the member next of the page before") @RequestParam(required = false)
          @Nullable String cursor,
      @Parameter(description = "false: leave the values out") @RequestParam(required = false)
          @Nullable String values) {
    UUID known = Parameters.id(id);
    if (cursor != null && !cursor.matches("[0-9]{1,9}")) {
      throw Parameters.invalid("cursor", "must be the member next of the page before");
    }
    if (values != null && !values.matches("true|false")) {
      throw Parameters.invalid("values", "must be true or false");
    }
    StoredTask task = tasks.find(known);
    int after = cursor == null ? 0 : Integer.parseInt(cursor);
    return StepsView.of(
        task,
        readLimiter.call(
            () ->
                store.timeline(
                    task.id(), after, Parameters.LARGEST_PAGE, !"false".equals(values))));
  }

  /** A signal that is stored. */
  public record SignalView(UUID id, String signal) {}

  /** The body is the signal's value. 202: the task's next wait for this signal takes it. */
  @PostMapping(path = "/signals/{name}", consumes = MediaType.APPLICATION_JSON_VALUE)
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
    UUID task = tasks.own(Parameters.id(id));
    IdempotencyKey given = IdempotencyKey.of(request);
    UUID key = given == null ? UUID.randomUUID() : Hash.uuid(task, name + "\n" + given.key());
    StepMachine.Signalled outcome;
    try (InflightBytes.Share memory = inflight.open()) {
      JsonNode value =
          payloads.cipher(key.toString()).value(StrictJson.read(body.read(request, memory)));
      String text = new String(json.writeValueAsBytes(value), StandardCharsets.UTF_8);
      outcome = readLimiter.call(() -> durable.signal(task, key, name, text));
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
