package dev.warren.producer.why;

import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.task.ObservedLookup;
import dev.warren.producer.task.TaskLookup;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemAdvice;
import dev.warren.producer.web.ProblemException;
import dev.warren.rabbit.connection.Deadline;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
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
  private final ObservedLookup observed;
  private final FactFinder facts;
  private final Semaphore calls = new Semaphore(MOST_CALLS);

  /** The latest answers, the oldest first. Guarded by itself. */
  private final Map<UUID, Answer> answers =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, Answer> eldest) {
          return size() > MOST_ANSWERS;
        }
      };

  private record Answer(WhyView view, Deadline stale) {}

  WhyController(TaskLookup tasks, ObservedLookup observed, FactFinder facts) {
    this.tasks = tasks;
    this.observed = observed;
    this.facts = facts;
  }

  /**
   * Why a task waits.
   *
   * @param since when it began to wait, to run, or has finished
   * @param reasons all that hold, the most important one first
   */
  public record WhyView(UUID id, String state, Instant since, List<Reason> reasons) {}

  @GetMapping
  @Operation(summary = "Ask why a task waits")
  WhyView why(@PathVariable String id) {
    UUID task = observed.id(id);
    synchronized (answers) {
      Answer last = answers.get(task);
      if (last != null && !last.stale().hasPassed()) {
        return last.view();
      }
    }
    if (!calls.tryAcquire()) {
      throw new ProblemException(
              Problem.OVERLOADED,
              "%d calls already ask workers, which is the limit".formatted(MOST_CALLS))
          .retryAfter(ProblemAdvice.SOON);
    }
    try {
      WhyView view = view(tasks.known(task).orElseGet(() -> observed.find(task)));
      synchronized (answers) {
        answers.remove(task); // to the end of the order
        answers.put(task, new Answer(view, Deadline.in(FRESH)));
      }
      return view;
    } finally {
      calls.release();
    }
  }

  private WhyView view(StoredTask task) {
    Facts found = facts.find(task, observed.messageId(task.id()));
    return new WhyView(
        task.id(), task.state().name(), since(task, found.place()), Reasons.of(found));
  }

  private static Instant since(StoredTask task, @Nullable TaskPlace place) {
    if (task.finishedAt() != null) {
      return task.finishedAt();
    }
    if (task.startedAt() != null) {
      return task.startedAt();
    }
    return place != null && place.isPublished() ? place.since() : task.submittedAt();
  }
}
