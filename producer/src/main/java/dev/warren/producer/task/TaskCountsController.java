package dev.warren.producer.task;

import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SharedRead;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Counts the tasks in each state. An answer is used again for 2 s. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public final class TaskCountsController {

  /** Further tasks are not counted, so that a large database answers as fast as a small one. */
  private static final int MOST = 10_000;

  private static final Duration FRESH = Duration.ofSeconds(2);

  private final QueryStore store;
  private final ObservedTasks observed;
  private final Map<TaskSource, SharedRead<Map<TaskState, CountView>>> latest;

  TaskCountsController(QueryStore store, ObservedTasks observed, ReadLimiter readLimiter) {
    this.store = store;
    this.observed = observed;
    this.latest =
        Arrays.stream(TaskSource.values())
            .collect(
                Collectors.toUnmodifiableMap(
                    source -> source,
                    source ->
                        new SharedRead<>(() -> readLimiter.call(() -> count(source)), FRESH)));
  }

  /**
   * How many tasks there are.
   *
   * @param exact false above 10,000 tasks: the value is then an estimate, or 10,000
   */
  public record CountView(int value, boolean exact) {}

  @GetMapping("/counts")
  @Operation(summary = "Count the tasks in each state; above 10,000 an estimate")
  Map<TaskState, CountView> counts(
      @Parameter(description = TaskSource.DESCRIPTION) @RequestParam(required = false)
          @Nullable String source) {
    return Objects.requireNonNull(latest.get(TaskSource.of(source))).get();
  }

  private Map<TaskState, CountView> count(TaskSource source) {
    Map<TaskState, Integer> counts = new EnumMap<>(TaskState.class);
    if (source != TaskSource.OBSERVED) {
      store.counts(MOST + 1).forEach((state, n) -> counts.merge(state, n, Integer::sum));
    }
    if (source != TaskSource.REST) {
      observed.counts(MOST + 1).forEach((state, n) -> counts.merge(state, n, Integer::sum));
    }
    Map<TaskState, CountView> views = new EnumMap<>(TaskState.class);
    counts.forEach(
        (state, n) -> views.put(state, new CountView(n == MOST + 1 ? MOST : n, n <= MOST)));
    return views;
  }
}
