package dev.warren.producer.queue;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.api.WorkersApi;
import dev.warren.producer.web.SharedRead;
import dev.warren.transport.Queues;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/**
 * Answers which tasks the connected workers know, so that a caller notices a misspelt name at once.
 */
@RestController
@RequestMapping(path = "/api/v1/task-names", produces = MediaType.APPLICATION_JSON_VALUE)
final class TaskNamesController {

  /** How long an answer is used again, so that callers cannot flood the workers with questions. */
  private static final Duration FRESH = Duration.ofSeconds(2);

  private final Queues broker;
  private final RemoteControl commands;
  private final WorkersApi workers;
  private final SharedRead<TaskNamesView> latest =
      new SharedRead<>(() -> TaskNamesView.of(ask()), FRESH);

  TaskNamesController(Queues broker, RemoteControl commands, WorkersApi workers) {
    this.broker = broker;
    this.commands = commands;
    this.workers = workers;
  }

  @GetMapping
  @Operation(summary = "List the tasks that the workers know")
  TaskNamesView all() {
    broker.requireConnected();
    return latest.get();
  }

  private Map<String, JsonNode> ask() {
    try {
      return commands
          .askAll(
              "registered",
              Map.of("taskinfoitems", TaskNamesView.LIMITS),
              workers.live().size(),
              Duration.ofSeconds(1))
          .join();
    } catch (CompletionException e) {
      throw new BrokerUnavailableException("failed to ask the workers", e);
    }
  }
}
