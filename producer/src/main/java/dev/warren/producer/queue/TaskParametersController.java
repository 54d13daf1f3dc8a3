package dev.warren.producer.queue;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.producer.web.Parameters;
import dev.warren.rabbit.Broker;
import dev.warren.wire.codec.Json;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
final class TaskParametersController {

  private static final Duration QUESTION = Duration.ofSeconds(1);

  private final Broker broker;
  private final RemoteControl commands;
  private final WorkerRegistry workers;

  TaskParametersController(Broker broker, RemoteControl commands, WorkerRegistry workers) {
    this.broker = broker;
    this.commands = commands;
    this.workers = workers;
  }

  @GetMapping
  @Operation(summary = "Ask the workers for the parameters of a task")
  TaskParametersView parameters(@RequestParam String task) {
    if (!Json.isName(task)) {
      throw Parameters.invalid("task", "must be a name of 1 to 255 bytes");
    }
    if (broker.state() == Broker.State.DOWN) {
      throw new BrokerUnavailableException("the broker is not connected", (Throwable) null);
    }
    List<KnownWorker> asked = newestOfEachKind();
    Map<String, JsonNode> answers = asked.isEmpty() ? Map.of() : ask(asked, task);
    for (KnownWorker worker : asked) {
      JsonNode answer = answers.get(worker.name());
      if (answer != null && answer.isArray()) {
        return TaskParametersView.of(task, worker, answer);
      }
    }
    return new TaskParametersView(task, null, List.of(), null);
  }

  /**
   * Of all workers with the same tasks, the one that started last: during a deployment, it has the
   * new code. The newest comes first.
   */
  private List<KnownWorker> newestOfEachKind() {
    Set<JsonNode> kinds = new HashSet<>();
    return workers.all().stream()
        .filter(worker -> worker.status() == KnownWorker.Status.ONLINE)
        .filter(worker -> worker.event().warren("tasks").isString())
        .sorted(Comparator.comparing(worker -> worker.event().warren("uptime").asLong(0)))
        .filter(worker -> kinds.add(worker.event().warren("tasks")))
        .toList();
  }

  private Map<String, JsonNode> ask(List<KnownWorker> asked, String task) {
    List<String> names = asked.stream().map(KnownWorker::name).toList();
    try {
      return commands.askEach(names, "task_parameters", Map.of("task_name", task), QUESTION).join();
    } catch (CompletionException e) {
      throw new BrokerUnavailableException("failed to ask the workers", e);
    }
  }
}
