package dev.warren.producer.task;

import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Resumes and fails held tasks, and skips those that stop a key. Blocks for the database. */
@RestController
@RequestMapping(path = TaskController.PATH + "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
record RepairController(TasksApi api, TaskLookup tasks, ReadLimiter readLimiter) {

  @PostMapping("/resume")
  @Audited("task.resume")
  @Operation(summary = "Let a held task go on")
  TaskView resumeTask(
      @PathVariable String id,
      @QueryParam("a step: drop it and all later ones, and run them again") @Nullable String from,
      @QueryParam("true: keep the steps that have followed the failure") @Nullable String keep,
      @QueryParam("true: also end the wait for its time or its retry") @Nullable String now,
      HttpServletRequest request) {
    var choice = TasksApi.choice(from, Parameters.flag("keep", keep, false));
    boolean endsWait = Parameters.flag("now", now, false);
    return change(
        id,
        request,
        (by, task) -> api.resume(by, task, choice) || (endsWait && api.runNow(by, task)));
  }

  @PostMapping("/fail")
  @Audited("task.fail")
  @Operation(summary = "End a held task as failed")
  TaskView failTask(
      @PathVariable String id,
      @QueryParam("false: leave its undo calls out. Default: true") @Nullable String undo,
      HttpServletRequest request) {
    boolean undoes = Parameters.flag("undo", undo, true);
    return change(id, request, (by, task) -> api.fail(by, task, undoes));
  }

  private TaskView change(
      String id, HttpServletRequest request, BiPredicate<ApiCaller, StoredTask> repair) {
    StoredTask task = tasks.find(Parameters.id(id));
    if (!readLimiter.call(() -> RestCaller.change(request, by -> repair.test(by, task)))) {
      throw new ProblemException(
              Problem.NOT_HELD,
              "the task waits for no repair; GET /api/v1/tasks?q=held:true lists those that do. A resume with now=true also ends the wait for a time or a retry")
          .with("id", task.id())
          .with("state", task.state());
    }
    return TaskView.of(tasks.find(task.id()));
  }

  @PostMapping("/skip")
  @Audited("task.skip")
  @Operation(summary = "Let the key that a failed task has stopped go on")
  TaskView skip(@PathVariable String id, HttpServletRequest request) {
    StoredTask task = tasks.find(Parameters.id(id));
    if (!RestCaller.change(request, by -> api.skip(by, task))) {
      throw new ProblemException(
              Problem.NOT_STOPPED,
              "only the failure of a strictly ordered task stops its key; GET /api/v1/keys?stopped=true lists those")
          .with("state", task.state());
    }
    return TaskView.of(task);
  }
}
