package dev.warren.producer.task;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.QueriesApi.ArgumentsView;
import dev.warren.engine.api.QueriesApi.AttemptsView;
import dev.warren.engine.api.StepsView;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.LongPolls;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers with the state of tasks. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
final class TaskController {

  static final String PATH = "/api/v1/tasks";

  private final QueriesApi queries;
  private final ReadLimiter readLimiter;
  private final TaskLookup tasks;
  private final LongPolls<StoredTask, TaskView> polls;
  private final Duration maxWait;

  TaskController(
      QueriesApi queries,
      ReadLimiter readLimiter,
      TaskLookup tasks,
      Watch<StoredTask> watch,
      ProducerProperties properties) {
    this.queries = queries;
    this.readLimiter = readLimiter;
    this.tasks = tasks;
    this.polls = new LongPolls<>(watch, tasks::find, TaskView::of);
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
      @QueryParam("how long to wait for its end: as 10, 10s or 500ms") @Nullable String wait) {
    UUID task = tasks.anyId(id);
    Duration limit = Parameters.wait(wait, maxWait);
    try {
      return polls.get(request, limit.isZero() ? task : tasks.own(task), limit);
    } catch (ProblemException e) {
      if (!TaskLookup.isUnknown(e)) {
        throw e;
      }
      return TaskView.observed(tasks.observed(task), null, tasks.messageId(task));
    }
  }

  /**
   * The arguments of a task; those of another program's task are texts. They may hold data that not
   * every reader of states may see.
   */
  @GetMapping("/{id}/arguments")
  @Operation(summary = "Ask for a task's arguments")
  ArgumentsView arguments(@PathVariable String id) {
    UUID task = tasks.anyId(id);
    StoredTask known = tasks.known(task).orElse(null);
    if (known != null) {
      return readLimiter.call(() -> queries.arguments(known));
    }
    StoredTask observed = tasks.observed(task);
    return readLimiter.call(() -> queries.observedArguments(observed));
  }

  /** The executions of a task, oldest first. */
  @GetMapping("/{id}/attempts")
  @Operation(summary = "List a task's executions")
  AttemptsView attempts(@PathVariable String id) {
    StoredTask task = tasks.find(Parameters.id(id));
    return AttemptsView.of(readLimiter.call(() -> queries.attempts(task)));
  }

  /** A task that is not durable has none. A page ends early if its values are large. */
  @GetMapping("/{id}/steps")
  @Operation(summary = "List the steps of a durable task")
  StepsView steps(
      @PathVariable String id,
      @QueryParam("the member next of the page before") @Nullable String cursor,
      @QueryParam("false: leave the values out") @Nullable String values) {
    UUID known = Parameters.id(id);
    if (cursor != null && !cursor.matches("[0-9]{1,9}")) {
      throw Parameters.invalid("cursor", "must be the member next of the page before");
    }
    boolean withValues = Parameters.flag("values", values, true);
    StoredTask task = tasks.find(known);
    int after = cursor == null ? 0 : Integer.parseInt(cursor);
    return readLimiter.call(() -> queries.steps(task, after, Parameters.LARGEST_PAGE, withValues));
  }

  /** At most 100 tasks, without results. */
  @GetMapping("/{id}/related")
  @Operation(summary = "List retries of a task, and tasks of its group, schedule, trace and chain")
  QueriesApi.RelatedView related(@PathVariable String id) {
    UUID task = tasks.anyId(id);
    return readLimiter.call(() -> queries.related(task));
  }
}
