package dev.warren.producer.task;

import dev.warren.engine.observe.ObservedTasks.Workflow;
import dev.warren.engine.search.RelatedTasks;
import dev.warren.engine.search.RelatedTasks.Related;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Answers with the tasks that belong to a task. Blocks for the database. */
@RestController
public final class RelatedController {

  private final RelatedTasks tasks;
  private final ObservedLookup observed;
  private final ReadLimiter readLimiter;

  RelatedController(RelatedTasks tasks, ObservedLookup observed, ReadLimiter readLimiter) {
    this.tasks = tasks;
    this.observed = observed;
    this.readLimiter = readLimiter;
  }

  /** Tasks that belong to a task. {@link Related} and {@link Workflow} describe the members. */
  public record RelatedView(
      @Nullable TaskView retryOf,
      List<TaskView> retries,
      List<TaskView> group,
      List<TaskView> schedule,
      List<TaskView> trace,
      @Nullable TaskView parent,
      List<TaskView> children,
      List<TaskView> root) {

    static RelatedView of(Related related) {
      return new RelatedView(
          related.retryOf() == null ? null : TaskView.brief(related.retryOf()),
          views(related.retries()),
          views(related.group()),
          views(related.schedule()),
          views(related.trace()),
          null,
          List.of(),
          List.of());
    }

    static RelatedView of(Workflow workflow) {
      return new RelatedView(
          null,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          workflow.parent() == null ? null : TaskView.observed(workflow.parent()),
          workflow.children().stream().map(TaskView::observed).toList(),
          workflow.root().stream().map(TaskView::observed).toList());
    }

    private static List<TaskView> views(List<StoredTask> tasks) {
      return tasks.stream().map(TaskView::brief).toList();
    }
  }

  /** At most 100 tasks, without results. */
  @GetMapping(
      path = TaskController.PATH + "/{id}/related",
      produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List retries of a task, and tasks of its group, schedule, trace and chain")
  RelatedView related(@PathVariable String id) {
    UUID task = observed.id(id);
    return readLimiter
        .call(() -> tasks.of(task))
        .map(RelatedView::of)
        .orElseGet(() -> RelatedView.of(observed.workflow(task)));
  }
}
