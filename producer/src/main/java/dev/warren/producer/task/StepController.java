package dev.warren.producer.task;

import dev.warren.engine.durable.StepStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the steps of durable tasks. Blocks for the database. */
@RestController
@RequestMapping(path = TaskController.PATH + "/{id}", produces = MediaType.APPLICATION_JSON_VALUE)
final class StepController {
  private final TaskLookup tasks;
  private final StepStore store;
  private final ReadLimiter readLimiter;

  StepController(TaskLookup tasks, StepStore store, ReadLimiter readLimiter) {
    this.tasks = tasks;
    this.store = store;
    this.readLimiter = readLimiter;
  }

  /** A task that is not durable has none. A page ends early if its values are large. */
  @GetMapping("/steps")
  @Operation(summary = "List the steps of a durable task")
  StepsView steps(
      @PathVariable String id,
      @Parameter(description = "the member next of the page before") @RequestParam(required = false)
          @Nullable String cursor,
      @Parameter(description = "false: leave the values out") @RequestParam(required = false)
          @Nullable String values) {
    UUID known = Parameters.id(id);
    if (cursor != null && !cursor.matches("[0-9]{1,9}")) {
      throw Parameters.invalid("cursor", "must be the member next of the page before");
    }
    if (values != null && !values.matches("true|false")) {
      throw Parameters.invalid("values", "must be true or false");
    }
    StoredTask task = tasks.find(known);
    int after = cursor == null ? 0 : Integer.parseInt(cursor);
    return readLimiter.call(
        () ->
            StepsView.of(
                task,
                store.timeline(task.id(), after, Parameters.LARGEST_PAGE, !"false".equals(values)),
                task.state().isFinished() && task.steps().isDurable()
                    ? store.outline(task.id())
                    : List.of(),
                cursor == null ? store.untaken(task.id(), Parameters.PAGE) : List.of()));
  }
}
