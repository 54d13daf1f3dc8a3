package dev.warren.engine.api;

import dev.warren.RepairChoice;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The request for a bulk operation, or for its dry run.
 *
 * @param filter a search for tasks, without spaces around it
 * @param rate the most tasks in a second
 * @param token what the dry run has answered; null for a dry run
 */
record BulkRequest(
    Action action, String filter, int rate, @Nullable String token, @Nullable RepairChoice choice) {

  static final int DEFAULT_RATE = 100;

  /**
   * Checks the rules across the members of a body.
   *
   * @throws RefusalException {@code invalid-parameter}, or {@code token-required}
   */
  static BulkRequest of(ApiCaller by, BulkApi.BulkBody body, Instant now) {
    Action action = Action.valueOf(body.action().toUpperCase(Locale.ROOT));
    String filter = Objects.requireNonNullElse(body.filter(), "").strip();
    requireIntent(
        action, TaskLists.filter(by, new TaskFilterReader("filter", now), filter), body.all());
    String token = body.token() == null ? null : body.token().stringValue(null);
    if (body.dryRun() == (token != null)) {
      throw new RefusalException(
          Refusal.TOKEN_REQUIRED,
          "send \"dryRun\": true first, and then the same request with the token of its answer");
    }
    RepairChoice choice = TasksApi.choice(body.from(), body.keep());
    if (choice != null && action != Action.RESUME) {
      throw RefusalException.invalid("action", "must be resume, if there is a from or a keep");
    }
    // Tasks go on running until a cancel reaches them.
    int rate = action == Action.CANCEL ? BulkOperation.HIGHEST_RATE : DEFAULT_RATE;
    return new BulkRequest(
        action, filter, Objects.requireNonNullElse(body.rate(), rate), token, choice);
  }

  /** The search as it was at a timestamp, to which its durations refer. */
  static TaskFilter filter(String text, Instant asOf) {
    return new TaskFilterReader("filter", asOf).read(text);
  }

  /** A forgotten filter must not change all tasks. */
  private static void requireIntent(Action action, TaskFilter filter, boolean isAll) {
    if (action.lacksState(filter)) {
      throw RefusalException.invalid("filter", "must name a state, such as state:failed");
    }
    if (filter.conditions().isEmpty() && !isAll) {
      throw RefusalException.invalid(
          "filter", "is empty; send \"all\": true if you mean all tasks");
    }
  }

  /** The action in requests and answers. */
  static String name(Action action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
