package dev.warren.engine.result;

import dev.warren.engine.result.Cancellations.Cancelled;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Cancels by the store's clock. */
public record StoredCancellations(CancelStatements statements, Clock clock)
    implements Cancellations {
  @Override
  public Optional<Cancelled> cancel(UUID task) {
    return statements.cancel(task, clock.instant());
  }

  @Override
  public List<Cancelled> cancelGroup(UUID group) {
    return statements.cancelGroup(group, clock.instant());
  }
}
