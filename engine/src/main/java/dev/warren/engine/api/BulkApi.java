package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.RepairChoice;
import dev.warren.engine.bulk.BulkForecast;
import dev.warren.engine.bulk.BulkLoop;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.bulk.BulkOperation.Order;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.bulk.BulkSearch;
import dev.warren.engine.bulk.Leftover;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Starts, lists and stops operations on all tasks that match a search. */
public record BulkApi(BulkOperations operations, BulkLoop loop, Clock clock) {

  /** The request for an operation, or for its dry run. */
  public record BulkBody(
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
          @Max(BulkOperation.HIGHEST_RATE)
          @ErrorDetail("must be a whole number from 1 to " + BulkOperation.HIGHEST_RATE)
          @Schema(
              description =
                  "tasks per second. Default: the highest for a cancel, else "
                      + BulkRequest.DEFAULT_RATE)
          @Nullable Integer rate,
      @Schema(description = "of a resume: drop this step and all later ones, and run them again")
          @Nullable String from,
      @Schema(description = "of a resume: keep the steps that have followed the failure")
          boolean keep) {}

  /**
   * A bulk operation as callers see it.
   *
   * @param progress members of the operation
   * @param error present if it has failed
   */
  public record BulkView(
      UUID id,
      BulkOperation.State state,
      @JsonUnwrapped OrderView order,
      MatchesView matches,
      @JsonUnwrapped HandledView progress,
      @JsonInclude(Include.NON_NULL) @Nullable String error,
      Instant startedAt,
      @Nullable Instant endedAt) {

    /** What a caller has ordered. */
    public record OrderView(String action, String filter, int rate, String caller) {}

    /** How many tasks matched at the dry run; at least so many if it is not exact. */
    public record MatchesView(long value, boolean exact) {
      static MatchesView of(Matches matches) {
        return new MatchesView(matches.value(), matches.exact());
      }
    }

    /**
     * How many tasks are changed, and how many are skipped for which reason.
     *
     * @param report of an erasure: what it has left, why, and what to do
     */
    public record HandledView(
        long done,
        Map<String, Long> skipped,
        @JsonInclude(Include.NON_NULL) @Nullable List<String> report) {}

    static BulkView of(BulkOperation operation) {
      BulkOperation.Order order = operation.order();
      return new BulkView(
          operation.id(),
          operation.state(),
          new OrderView(
              BulkRequest.name(order.action()), order.filter(), order.rate(), order.caller()),
          MatchesView.of(operation.matches()),
          new HandledView(
              operation.progress().done(),
              operation.progress().skipped(),
              order.action() == BulkOperation.Action.ERASE
                  ? Leftover.report(operation.progress().skipped())
                  : null),
          operation.error(),
          operation.startedAt(),
          operation.endedAt());
    }
  }

  /**
   * What an operation would do.
   *
   * @param sample the newest matches; empty without the scope {@code read}
   * @param token starts the operation
   * @param forecast present for a retry, an erasure, and a cancel that takes other items along
   */
  public record DryRunView(
      BulkView.MatchesView matches,
      List<TaskView> sample,
      String token,
      Instant expiresAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BulkForecast forecast) {}

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record BulkListView(List<BulkView> operations, @Nullable String next) {}

  /** Counts what an operation would change, and returns the token that starts it. */
  public DryRunView dryRun(ApiCaller by, BulkBody body, boolean withSample) {
    Instant now = now();
    BulkRequest wanted = BulkRequest.of(by, body, now);
    TaskFilter filter = BulkRequest.filter(wanted.filter(), now);
    BulkSearch.Result found = BulkSearch.search(operations, wanted.action(), filter, now);
    BulkToken token = BulkToken.of(wanted.action(), wanted.filter(), now, found.matches());
    return new DryRunView(
        BulkView.MatchesView.of(found.matches()),
        withSample ? found.sample().stream().map(TaskView::brief).toList() : List.of(),
        token.text(),
        token.expiresAt(),
        operations.forecast(wanted.action(), filter, now));
  }

  /** Starts what a dry run has shown, once for each token. */
  public BulkView start(ApiCaller by, BulkBody body) {
    BulkRequest wanted = BulkRequest.of(by, body, now());
    BulkToken token =
        BulkToken.read(String.valueOf(wanted.token()), wanted.action(), wanted.filter(), now());
    Order order =
        new Order(
            wanted.action(),
            wanted.filter(),
            token.asOf(),
            wanted.rate(),
            by.name(),
            wanted.choice());
    return BulkView.of(
        operations
            .find(token.operation())
            .orElseGet(() -> begin(by, token.operation(), order, token.matches())));
  }

  /**
   * Starts an operation at the highest rate and without a dry run, once for each id. Returns how
   * far it is.
   */
  public BulkOperation startAtOnce(
      ApiCaller by, UUID id, Action action, String text, @Nullable RepairChoice choice) {
    Optional<BulkOperation> begun = operations.find(id);
    if (begun.isPresent()) {
      return begun.get();
    }
    Instant now = now();
    TaskFilter filter = TaskLists.filter(by, new TaskFilterReader("filter", now), text);
    if (action.lacksState(filter)) {
      throw new RefusalException(
          Refusal.INVALID_PARAMETER,
          "the query must name a state, such as failed(), or tasks that have succeeded would match");
    }
    int rate = loop.highestRate();
    return begin(
        by,
        id,
        new Order(action, text, now, rate, by.name(), choice),
        BulkSearch.search(operations, action, filter, now).matches());
  }

  private BulkOperation begin(ApiCaller by, UUID id, Order order, Matches matches) {
    BulkOperation operation = BulkOperation.begun(id, order, matches, now());
    if (!operations.add(operation, BulkOperation.MOST_RUNNING)) {
      throw new RefusalException(Refusal.TOO_MANY_OPERATIONS, BulkOperation.TOO_MANY);
    }
    String filter =
        order.action().recorded(order.filter(), BulkRequest.filter(order.filter(), order.asOf()));
    by.changed(
        "bulk.start",
        id,
        "%s, operation %s, filter: %s".formatted(BulkRequest.name(order.action()), id, filter),
        matches.value());
    loop.wake();
    return operation;
  }

  /** Returns operations, the newest first. */
  public BulkListView list(@Nullable String cursor, int size) {
    Cursor.Page<BulkOperation> page =
        Cursor.page(operations.list(Cursor.read(cursor), size + 1), size, BulkOperation::id);
    return new BulkListView(page.entries().stream().map(BulkView::of).toList(), page.next());
  }

  public BulkView find(UUID id) {
    return operations
        .find(id)
        .map(BulkView::of)
        .orElseThrow(() ->
            new RefusalException(
                    Refusal.OPERATION_NOT_FOUND,
                    "no bulk operation has this id, or it ended more than 30 days ago")
                .with("id", id));
  }

  /** Ends an operation after its current batch. It has no effect on one that has ended. */
  public BulkView stop(ApiCaller by, UUID id) {
    operations.end(id, BulkOperation.State.STOPPED, null, clock.instant());
    BulkView stopped = find(id);
    by.changed("bulk.stop", id, "");
    return stopped;
  }

  private Instant now() {
    return DatabaseTime.micros(clock.instant());
  }
}
