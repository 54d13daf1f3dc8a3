package dev.warren.producer.task;

import dev.warren.engine.durable.Repairs;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Resumes and fails held tasks. Blocks for the database. */
@RestController
@RequestMapping(path = TaskController.PATH + "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
final class RepairController {
  private final TaskLookup tasks;
  private final Repairs repairs;
  private final ReadLimiter readLimiter;
  private final Clock clock;

  RepairController(TaskLookup tasks, Repairs repairs, ReadLimiter readLimiter, Clock clock) {
    this.tasks = tasks;
    this.repairs = repairs;
    this.readLimiter = readLimiter;
    this.clock = clock;
  }

  @PostMapping("/resume")
  @Audited("task.resume")
  @Operation(summary = "Let a held task go on behind its last recorded step")
  TaskView resumeTask(@PathVariable String id) {
    return change(id, task -> repairs.resume(task, clock.instant()));
  }

  @PostMapping("/fail")
  @Audited("task.fail")
  @Operation(summary = "End a held task as failed")
  TaskView failTask(
      @PathVariable String id,
      @Parameter(description = "false: leave its undo calls out. Default: true")
          @RequestParam(required = false)
          @Nullable String undo,
      HttpServletRequest request) {
    if (undo != null && !undo.matches("true|false")) {
      throw Parameters.invalid("undo", "must be true or false");
    }
    boolean undoes = !"false".equals(undo);
    TaskView failed = change(id, task -> repairs.fail(task, undoes, clock.instant()));
    AuditNote.add(request, undoes ? "with its undo" : "without its undo");
    return failed;
  }

  private TaskView change(String id, ToIntFunction<List<UUID>> repair) {
    StoredTask task = tasks.find(Parameters.id(id));
    if (readLimiter.call(() -> repair.applyAsInt(List.of(task.id()))) == 0) {
      throw new ProblemException(
              Problem.NOT_HELD,
              "the task waits for no repair; GET /api/v1/tasks?q=held:true lists those that do")
          .with("id", task.id())
          .with("state", task.state());
    }
    return TaskView.of(tasks.find(task.id()));
  }
}
