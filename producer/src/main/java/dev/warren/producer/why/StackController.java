package dev.warren.producer.why;

import dev.warren.engine.task.StoredTask;
import dev.warren.producer.task.TaskLookup;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Shows which code a running task executes now. */
@RestController
@RequestMapping(path = "/api/v1/tasks/{id}/stack", produces = MediaType.APPLICATION_JSON_VALUE)
public record StackController(TaskLookup tasks, TaskWorker worker) {

  /**
   * The stacks of a task.
   *
   * @param runs the task's own thread first; in a child process, its other threads follow
   */
  public record StackView(String worker, List<ThreadView> runs) {}

  /**
   * A thread.
   *
   * @param state as Java's {@link Thread.State}
   * @param isolation {@code thread} or {@code process}: where the task runs
   * @param frames the methods on the stack, the innermost one first
   * @param at when the stack was read, by the worker's clock
   */
  public record ThreadView(
      String thread, String state, String isolation, List<String> frames, Instant at) {}

  @GetMapping
  @Operation(summary = "Ask which code a running task executes")
  StackView stack(@PathVariable String id) {
    StoredTask task = tasks.find(Parameters.id(id));
    if (!TaskWorker.has(task)) {
      throw notRunning(task);
    }
    JsonNode answer = worker.ask(task, "stack", Map.of());
    List<ThreadView> runs = answer.path("runs").valueStream().map(StackController::run).toList();
    if (runs.isEmpty()) {
      throw notRunning(task);
    }
    return new StackView(Objects.requireNonNull(task.worker()), runs);
  }

  private static ThreadView run(JsonNode run) {
    return new ThreadView(
        run.path("thread").asString(""),
        run.path("state").asString(""),
        run.path("isolation").asString(""),
        run.path("frames").valueStream().map(frame -> frame.asString("")).toList(),
        Instant.ofEpochMilli(run.path("at").asLong(0)));
  }

  private static ProblemException notRunning(StoredTask task) {
    return new ProblemException(Problem.NOT_RUNNING, "only a running task has a stack")
        .with("id", task.id())
        .with("state", task.state());
  }
}
