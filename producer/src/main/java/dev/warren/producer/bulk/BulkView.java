package dev.warren.producer.bulk;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.bulk.Leftover;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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
