package dev.warren.producer.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.engine.task.Attempt;
import dev.warren.producer.task.TaskView.ErrorView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The executions of a task, as callers see them. */
public record AttemptsView(List<AttemptView> attempts) {

  /**
   * One execution.
   *
   * @param error present if it has failed; has no trace
   * @param application that has run a durable task, if it has a name
   * @param version of that application
   */
  public record AttemptView(
      int number,
      @Nullable String worker,
      @Nullable Instant startedAt,
      @Nullable Instant endedAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ErrorView error,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String application,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String version) {}

  static AttemptsView of(List<Attempt> attempts) {
    return new AttemptsView(attempts.stream().map(AttemptsView::of).toList());
  }

  private static AttemptView of(Attempt attempt) {
    String type = attempt.errorType();
    return new AttemptView(
        attempt.number(),
        attempt.worker(),
        attempt.startedAt(),
        attempt.endedAt(),
        type == null
            ? null
            : new ErrorView(
                type, attempt.errorMessage() == null ? "" : attempt.errorMessage(), null),
        attempt.application(),
        attempt.version());
  }
}
