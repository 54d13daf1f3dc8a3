package dev.warren.producer.task;

import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.api.TasksApi.Cancellation;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.CancelsWork;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Cancels tasks. A repeated cancellation has no effect. Blocks for the database. */
@RestController
@RequestMapping(path = TaskController.PATH + "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
record CancelController(TasksApi api, TaskLookup tasks, ReadLimiter readLimiter) {

  /** As {@link #cancel}. */
  @DeleteMapping
  @Audited("task.cancel")
  @Operation(summary = "Cancel a task")
  @CancelsWork
  ResponseEntity<TaskView> delete(@PathVariable String id, HttpServletRequest request) {
    return cancel(id, request);
  }

  /**
   * 202: the task is revoked, or its worker receives a request to stop it. 200: it was cancelled
   * before. 409: it has finished otherwise.
   */
  @PostMapping("/cancel")
  @Audited("task.cancel")
  @Operation(summary = "Cancel a task")
  @CancelsWork
  ResponseEntity<TaskView> cancel(@PathVariable String id, HttpServletRequest request) {
    UUID task = tasks.own(tasks.anyId(id));
    Optional<Cancellation> stored =
        readLimiter.call(() -> RestCaller.change(request, by -> api.cancel(by, task, "")));
    if (stored.isPresent()) {
      return answer(stored.get(), TaskView.of(stored.get().task()));
    }
    StoredTask observed = tasks.observed(task);
    String messageId = tasks.messageId(task);
    return answer(
        RestCaller.change(request, by -> api.cancelObserved(by, observed, messageId)),
        TaskView.observed(observed, null, messageId));
  }

  private static ResponseEntity<TaskView> answer(Cancellation done, TaskView view) {
    if (!done.wasUnfinished() && view.state() != TaskState.REVOKED) {
      throw new ProblemException(
              Problem.ALREADY_TERMINAL, "the task has finished; nothing was changed")
          .with("id", view.id())
          .with("state", view.state());
    }
    return ResponseEntity.status(done.wasUnfinished() ? HttpStatus.ACCEPTED : HttpStatus.OK)
        .body(view);
  }
}
