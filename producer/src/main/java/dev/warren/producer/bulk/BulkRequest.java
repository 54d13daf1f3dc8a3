package dev.warren.producer.bulk;

import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.RequiredScope;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The request for a bulk operation, or for its dry run.
 *
 * @param filter a search for tasks, without spaces around it
 * @param rate the most tasks in a second
 * @param token what the dry run has answered; null for a dry run
 */
record BulkRequest(Action action, String filter, int rate, @Nullable String token) {

  private static final int DEFAULT_RATE = 100;
  private static final int HIGHEST_RATE = BulkOperation.HIGHEST_RATE;

  record BulkBody(
      @NotNull
          @Pattern(regexp = "cancel|retry|delete|resume|fail|abandon|erase")
          @ErrorDetail("must be one of cancel, retry, delete, resume, fail, abandon, erase")
          @Schema(
              allowableValues = {"cancel", "retry", "delete", "resume", "fail", "abandon", "erase"})
          String action,
      @Schema(description = "a search for tasks, such as state:failed task:mail.*")
          @Nullable String filter,
      @Schema(description = "must be true if the filter is empty") boolean all,
      @Schema(description = "true: count the tasks and change nothing") boolean dryRun,
      @Schema(
              implementation = String.class,
              description = "the token of the dry run, to start the operation")
          @Nullable JsonNode token,
      @Min(1)
          @Max(HIGHEST_RATE)
          @ErrorDetail("must be a whole number from 1 to " + HIGHEST_RATE)
          @Schema(description = "tasks per second. Default: " + DEFAULT_RATE)
          @Nullable Integer rate) {}

  /**
   * Checks the rules across the members of a body.
   *
   * @throws ProblemException {@code invalid-parameter}, or {@code token-required}
   */
  static BulkRequest of(BulkBody body, Instant now) {
    Action action = Action.valueOf(body.action().toUpperCase(Locale.ROOT));
    String filter = Objects.requireNonNullElse(body.filter(), "").strip();
    requireIntent(
        action,
        RequiredScope.allowed(new TaskFilterReader("filter", now).read(filter)),
        body.all());
    String token = body.token() == null ? null : body.token().stringValue(null);
    if (body.dryRun() == (token != null)) {
      throw new ProblemException(
          Problem.TOKEN_REQUIRED,
          "send \"dryRun\": true first, and then the same request with the token of its answer");
    }
    return new BulkRequest(
        action, filter, Objects.requireNonNullElse(body.rate(), DEFAULT_RATE), token);
  }

  /** The search as it was at a timestamp, to which its durations refer. */
  static TaskFilter filter(String text, Instant asOf) {
    return new TaskFilterReader("filter", asOf).read(text);
  }

  /** A forgotten filter must not change all tasks. */
  private static void requireIntent(Action action, TaskFilter filter, boolean isAll) {
    if (action.lacksState(filter)) {
      throw Parameters.invalid("filter", "must name a state, such as state:failed");
    }
    if (filter.conditions().isEmpty() && !isAll) {
      throw Parameters.invalid("filter", "is empty; send \"all\": true if you mean all tasks");
    }
  }

  /** The scope that the action needs besides {@code operate}. */
  Scope scope() {
    return switch (action) {
      case RETRY -> Scope.SUBMIT;
      case RESUME -> Scope.OPERATE;
      default -> Scope.CANCEL;
    };
  }

  /** The action in requests and answers. */
  static String name(Action action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
