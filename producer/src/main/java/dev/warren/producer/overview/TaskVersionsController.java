package dev.warren.producer.overview;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.problem.Census;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.problem.Situation;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers which code the unfinished tasks still need. It reads only the engine's last count. */
@RestController
@RequestMapping(path = "/api/v1/task-names/versions", produces = MediaType.APPLICATION_JSON_VALUE)
final class TaskVersionsController {
  private static final Comparator<TaskVersionView> ORDER =
      Comparator.comparing(TaskVersionView::task)
          .thenComparing(one -> String.valueOf(one.version()))
          .thenComparing(TaskVersionView::queue);

  private final ProblemList problems;

  TaskVersionsController(ProblemList problems) {
    this.problems = problems;
  }

  /**
   * The unfinished stored tasks.
   *
   * @param countedAt later tasks are not counted
   */
  public record TaskVersionsView(Instant countedAt, List<TaskVersionView> tasks) {}

  /**
   * The unfinished tasks of one name and version.
   *
   * @param application of the code that has run them last; null unless they are durable and have
   *     begun, as is the version
   * @param oldestAt when the first of them was submitted
   * @param runnableBy the versions of the queue's workers that have this name; {@code unknown} for
   *     a worker without one
   */
  public record TaskVersionView(
      String task,
      String queue,
      @Nullable String application,
      @Nullable String version,
      long unfinished,
      Instant oldestAt,
      List<String> runnableBy) {}

  @GetMapping
  @Operation(summary = "Count the unfinished tasks by name and version")
  TaskVersionsView taskVersions() {
    Situation is = problems.report().situation();
    Census census = is.store().census();
    if (census == null) {
      throw new StoreUnavailableException(
          "the unfinished tasks are not counted yet; try again in a moment", null, true);
    }
    return new TaskVersionsView(
        census.at(),
        census.counts().entrySet().stream()
            .map(one -> view(one.getKey(), one.getValue(), is.workers()))
            .sorted(ORDER)
            .toList());
  }

  private static TaskVersionView view(
      Census.Kind kind, Census.Count count, Situation.Workers workers) {
    return new TaskVersionView(
        kind.task(),
        kind.queue(),
        kind.application(),
        kind.version(),
        count.tasks(),
        count.oldest(),
        workers.of(kind.queue()).stream()
            .filter(one -> workers.tasks().getOrDefault(one.name(), Set.of()).contains(kind.task()))
            .map(one -> one.event().warren("application").path("version").asString("unknown"))
            .distinct()
            .sorted()
            .toList());
  }
}
