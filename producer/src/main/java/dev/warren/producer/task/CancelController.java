package dev.warren.producer.task;

import dev.warren.engine.result.Cancellations;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.result.TaskRevoker;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.CancelsWork;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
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
final class CancelController {

  private final Cancellations cancellations;
  private final TaskLookup tasks;
  private final ObservedLookup observed;
  private final TaskRevoker revoker;
  private final ReadLimiter readLimiter;

  CancelController(
      Cancellations cancellations,
      TaskLookup tasks,
      ObservedLookup observed,
      TaskRevoker revoker,
      ReadLimiter readLimiter) {
    this.cancellations = cancellations;
    this.tasks = tasks;
    this.observed = observed;
    this.revoker = revoker;
    this.readLimiter = readLimiter;
  }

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
    UUID task = tasks.own(observed.id(id));
    Optional<Cancelled> cancelled = readLimiter.call(() -> cancellations.cancel(task));
    return cancelled.isPresent() ? answer(cancelled.get(), request) : cancelObserved(task, request);
  }

  /** Only its worker can cancel the task of another program. */
  private ResponseEntity<TaskView> cancelObserved(UUID id, HttpServletRequest request) {
    StoredTask task = observed.find(id);
    boolean isFinished = task.state().isFinished();
    String messageId = observed.messageId(id);
    if (!isFinished) {
      revoker.revoke(List.of(messageId == null ? id.toString() : messageId));
    }
    return answer(task, isFinished, TaskView.observed(task, null, messageId), request);
  }

  private static ResponseEntity<TaskView> answer(Cancelled cancelled, HttpServletRequest request) {
    StoredTask task = cancelled.task();
    return answer(
        task, !cancelled.ended() && task.state().isFinished(), TaskView.of(task), request);
  }

  /**
   * @param before whether the task had finished before
   */
  private static ResponseEntity<TaskView> answer(
      StoredTask task, boolean before, TaskView view, HttpServletRequest request) {
    if (before && task.state() != TaskState.REVOKED) {
      throw new ProblemException(
              Problem.ALREADY_TERMINAL, "the task has finished; nothing was changed")
          .with("id", task.id())
          .with("state", task.state());
    }
    if (before) {
      AuditNote.unchanged(request);
    }
    return ResponseEntity.status(before ? HttpStatus.OK : HttpStatus.ACCEPTED).body(view);
  }
}
