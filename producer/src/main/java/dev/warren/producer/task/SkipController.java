package dev.warren.producer.task;

import dev.warren.engine.flow.AdmissionRound;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Clock;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets a strictly ordered key go on without its failed task. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class SkipController {

  private final TaskLookup tasks;
  private final AdmissionRound admission;
  private final Clock clock;

  SkipController(TaskLookup tasks, AdmissionRound admission, Clock clock) {
    this.tasks = tasks;
    this.admission = admission;
    this.clock = clock;
  }

  @PostMapping("/{id}/skip")
  @Audited("task.skip")
  @Operation(summary = "Let the key that a failed task has stopped go on")
  TaskView skip(@PathVariable String id) {
    StoredTask task = tasks.find(Parameters.id(id));
    if (task.state() != TaskState.FAILED || !admission.skip(task.id(), clock.instant())) {
      throw new ProblemException(
              Problem.NOT_STOPPED,
              "only the failure of a strictly ordered task stops its key; GET /api/v1/keys?stopped=true lists those")
          .with("state", task.state());
    }
    return TaskView.of(task);
  }
}
