package dev.warren.producer.why;

import dev.warren.collection.BoundedMaps;
import dev.warren.engine.api.WhyApi;
import dev.warren.engine.api.WhyApi.WhyView;
import dev.warren.producer.task.TaskLookup;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.time.Deadline;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers why a task waits. */
@RestController
@RequestMapping(path = "/api/v1/tasks/{id}/why", produces = MediaType.APPLICATION_JSON_VALUE)
public final class WhyController {

  private static final int MOST_CALLS = 4;
  private static final int MOST_ANSWERS = 1_000;
  private static final Duration FRESH = Duration.ofSeconds(2);

  private final TaskLookup tasks;
  private final WhyApi api;
  private final Semaphore calls = new Semaphore(MOST_CALLS);

  /** The latest answers, the oldest first. Guarded by itself. */
  private final Map<UUID, Answer> answers = BoundedMaps.fifo(MOST_ANSWERS);

  private record Answer(WhyView view, Deadline stale) {}

  WhyController(TaskLookup tasks, WhyApi api) {
    this.tasks = tasks;
    this.api = api;
  }

  @GetMapping
  @Operation(summary = "Ask why a task waits")
  WhyView why(@PathVariable String id) {
    UUID task = tasks.anyId(id);
    synchronized (answers) {
      Answer last = answers.get(task);
      if (last != null && !last.stale().hasPassed()) {
        return last.view();
      }
    }
    if (!calls.tryAcquire()) {
      throw new ProblemException(
          Problem.OVERLOADED,
          "%d calls already ask workers, which is the limit".formatted(MOST_CALLS));
    }
    try {
      WhyView view = api.why(tasks.known(task).orElseGet(() -> tasks.observed(task)));
      synchronized (answers) {
        answers.remove(task); // to the end of the order
        answers.put(task, new Answer(view, Deadline.in(FRESH)));
      }
      return view;
    } finally {
      calls.release();
    }
  }
}
