package dev.warren.producer.task;

import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.QueriesApi.CountView;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SharedRead;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts the tasks in each state. An answer is used again for 2 s. */
@RestController
@RequestMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public final class TaskCountsController {

  private static final Duration FRESH = Duration.ofSeconds(2);

  private final Map<String, SharedRead<Map<TaskState, CountView>>> latest = new HashMap<>();

  TaskCountsController(QueriesApi queries, ReadLimiter readLimiter) {
    for (String source : List.of("rest", "observed", "all")) {
      latest.put(
          source,
          new SharedRead<>(() -> readLimiter.call(() -> queries.countByState(source)), FRESH));
    }
  }

  @GetMapping("/counts")
  @Operation(summary = "Count the tasks in each state; above 10,000 an estimate")
  Map<TaskState, CountView> counts(@QueryParam(TaskListController.SOURCE) @Nullable String source) {
    return Optional.ofNullable(latest.get(source == null ? "rest" : source))
        .orElseThrow(() -> Parameters.invalid("source", "must be rest, observed or all"))
        .get();
  }
}
