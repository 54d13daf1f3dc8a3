package dev.warren.producer.queue;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.api.WorkersApi;
import dev.warren.producer.web.Parameters;
import dev.warren.transport.Queues;
import dev.warren.wire.codec.Json;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Answers which arguments a task takes, as its workers describe them. */
@RestController
@RequestMapping(path = "/api/v1/task-names/parameters", produces = MediaType.APPLICATION_JSON_VALUE)
record TaskParametersController(Queues broker, RemoteControl commands, WorkersApi workers) {

  private static final Duration QUESTION = Duration.ofSeconds(1);

  @GetMapping
  @Operation(summary = "Ask the workers for the parameters of a task")
  TaskParametersView parameters(@RequestParam String task) {
    if (!Json.isName(task)) {
      throw Parameters.invalid("task", "must be a name of 1 to 255 bytes");
    }
    broker.requireConnected();
    List<WorkersApi.Worker> asked = workers.newestOfEachKind(commands::reaches);
    Map<String, JsonNode> answers = asked.isEmpty() ? Map.of() : ask(asked, task);
    for (WorkersApi.Worker worker : asked) {
      JsonNode answer = answers.get(worker.name());
      if (answer != null && answer.isArray()) {
        return TaskParametersView.of(task, worker, answer);
      }
    }
    return new TaskParametersView(task, null, List.of(), null);
  }

  private Map<String, JsonNode> ask(List<WorkersApi.Worker> asked, String task) {
    List<String> names = asked.stream().map(WorkersApi.Worker::name).toList();
    try {
      return commands.askEach(names, "task_parameters", Map.of("task_name", task), QUESTION).join();
    } catch (CompletionException e) {
      throw new BrokerUnavailableException("failed to ask the workers", e);
    }
  }
}
