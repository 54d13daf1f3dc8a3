package dev.warren.producer.worker;

import dev.warren.control.RemoteControl;
import dev.warren.engine.api.WorkersApi;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.transport.Queues;
import dev.warren.wire.codec.OneLine;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Shows the workers, and sends commands to them. */
@RestController
@RequestMapping(path = "/api/v1/workers", produces = MediaType.APPLICATION_JSON_VALUE)
public record WorkerController(
    Queues broker, WorkersApi workers, RemoteControl commands, ObjectBody body) {

  private static final Duration QUESTION = Duration.ofSeconds(1);

  /** Some commands wait for the broker. */
  private static final Duration COMMAND = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(WorkerController.class);

  /**
   * The effect of a command.
   *
   * @param answer the worker's own words; null if it gives none
   */
  public record CommandView(String worker, String command, @Nullable Object answer) {}

  @GetMapping
  @Operation(summary = "List the workers")
  List<WorkerView> all() {
    return workers.list().stream().map(worker -> new WorkerView(worker, null)).toList();
  }

  @GetMapping("/{name}")
  @Operation(summary = "Ask a worker what it does")
  WorkerView one(@PathVariable String name, HttpServletRequest request) {
    WorkersApi.Worker worker = find(name);
    boolean isWithArgs = Scope.READ_ARGS.isGrantedTo(request.getUserPrincipal());
    return new WorkerView(worker, workers.live().contains(name) ? live(name, isWithArgs) : null);
  }

  private @Nullable LiveWorkerView live(String name, boolean isWithArgs) {
    CompletableFuture<JsonNode> active = ask(name, "active");
    CompletableFuture<JsonNode> reserved = ask(name, "reserved");
    CompletableFuture<JsonNode> registered = ask(name, "registered");
    CompletableFuture<JsonNode> settings = ask(name, "conf");
    try {
      return LiveWorkerView.of(
          active.join(), reserved.join(), registered.join(), settings.join(), isWithArgs);
    } catch (CompletionException e) {
      log.debug("worker {} does not answer", OneLine.of(name), e);
      return null;
    }
  }

  private CompletableFuture<JsonNode> ask(String worker, String question) {
    return commands.ask(worker, question, Map.of(), QUESTION);
  }

  /** Sends a command to a worker, and answers with the worker's answer. */
  @PostMapping("/{name}/commands")
  @Audited("worker.command")
  @Operation(summary = "Send a command to a worker")
  @JsonBody(WorkerCommandBody.class)
  CommandView command(@PathVariable String name, HttpServletRequest request) {
    WorkerCommandBody order = body.bind(request, WorkerCommandBody.class);
    WorkersApi.Worker worker = find(name);
    new RestCaller(request).expected().require("worker", worker.entityTag());
    broker.requireConnected();
    WorkerAnswer.requireReach(commands, name);
    AuditNote.add(request, order.command() + " " + order.arguments());
    return new CommandView(name, order.command(), execute(worker, order));
  }

  private @Nullable JsonNode execute(WorkersApi.Worker worker, WorkerCommandBody order) {
    try {
      JsonNode answer =
          WorkerAnswer.await(
              commands.ask(worker.name(), order.command(), order.arguments(), COMMAND));
      return answer.isNull() ? null : answer;
    } catch (TimeoutException e) {
      if (order.command().equals("shutdown") && worker.kind().equals("celery")) {
        return null; // a Celery worker ends without an answer
      }
      throw new ProblemException(
          Problem.WORKER_SILENT,
          "the worker did not answer within %d s; the command may still take effect"
              .formatted(COMMAND.toSeconds()));
    }
  }

  private WorkersApi.Worker find(String name) {
    return workers
        .find(name)
        .orElseThrow(() ->
            new ProblemException(
                Problem.WORKER_NOT_FOUND, "this producer knows no worker of this name"));
  }
}
