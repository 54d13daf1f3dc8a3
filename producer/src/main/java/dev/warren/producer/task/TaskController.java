package dev.warren.producer.task;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.LongPolls;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Answers with the state of tasks. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class TaskController {

  static final String PATH = "/api/v1/tasks";

  private final QueryStore store;

  private final ReadLimiter readLimiter;
  private final TaskLookup tasks;
  private final ObservedLookup observed;
  private final KnownSecrets secrets;
  private final LongPolls<StoredTask, TaskView> polls;
  private final Duration maxWait;

  TaskController(
      QueryStore store,
      ReadLimiter readLimiter,
      TaskLookup tasks,
      ObservedLookup observed,
      KnownSecrets secrets,
      TaskWatch taskWatch,
      ProducerProperties properties) {
    this.store = store;

    this.readLimiter = readLimiter;
    this.tasks = tasks;
    this.observed = observed;
    this.secrets = secrets;
    this.polls = new LongPolls<>(taskWatch, tasks::find, TaskView::of);
    this.maxWait = properties.maxWait();
  }

  /**
   * The task as it is; with {@code wait}, as soon as it has finished or the time is over. A task of
   * another program is answered at once.
   */
  @GetMapping("/{id}")
  @Operation(summary = "Ask for a task, at once or when it has finished")
  @Nullable TaskView get(
      HttpServletRequest request,
      @PathVariable String id,
      @Parameter(description = "how long to wait for its end: as 10, 10s or 500ms")
          @RequestParam(required = false)
          @Nullable String wait) {
    UUID task = observed.id(id);
    Duration limit = Parameters.wait(wait, maxWait);
    try {
      return polls.get(request, limit.isZero() ? task : tasks.own(task), limit);
    } catch (ProblemException e) {
      if (!TaskLookup.isUnknown(e)) {
        throw e;
      }
      return observed.view(task);
    }
  }

  /**
   * The arguments of a task; those of another program's task are texts. They may hold data that not
   * every reader of states may see.
   */
  @GetMapping("/{id}/arguments")
  @Operation(summary = "Ask for a task's arguments")
  ArgumentsView arguments(@PathVariable String id) {
    UUID task = observed.id(id);
    StoredTask known = tasks.known(task).orElse(null);
    if (known == null) {
      return observed.arguments(task);
    }
    return readLimiter
        .call(() -> store.content(known.id()))
        .map(content -> secrets.hide(known, content))
        .map(content -> new ArgumentsView(content.args(), content.kwargs()))
        .orElseThrow(() -> Resubmission.argumentsRemoved(task));
  }

  /** The executions of a task, oldest first. */
  @GetMapping("/{id}/attempts")
  @Operation(summary = "List a task's executions")
  ResponseEntity<AttemptsView> attempts(@PathVariable String id) {
    StoredTask task = tasks.find(Parameters.id(id));
    return ResponseEntity.ok(AttemptsView.of(readLimiter.call(() -> store.attempts(task))));
  }
}
