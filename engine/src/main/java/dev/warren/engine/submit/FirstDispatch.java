package dev.warren.engine.submit;

import dev.warren.engine.FailPoint;
import dev.warren.engine.claim.ClaimLoop;
import dev.warren.engine.claim.EagerClaims;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what an insert does for tasks that can run at once, so that they need no claim of their
 * own: it starts them in free slots of this process, or leases and publishes them. Thread-safe.
 */
public record FirstDispatch(OutboxRelay relay, Optional<ClaimLoop> claims) {

  private static final Logger log = LoggerFactory.getLogger(FirstDispatch.class);

  /**
   * Inserts calls, and sends the new tasks on. Only a failure of the insert is thrown.
   *
   * @param insert commits calls, and returns their verdicts
   */
  List<Verdict> around(List<Arrival> arrivals, Function<List<Arrival>, List<Verdict>> insert) {
    if (claims.isPresent()) {
      return start(claims.get(), arrivals, insert);
    }
    List<Arrival> leased = arrivals.stream().map(this::leased).toList();
    List<Verdict> verdicts = insert.apply(leased);
    publish(
        IntStream.range(0, leased.size())
            .filter(i -> verdicts.get(i).isAdded() && isLeased(leased.get(i), arrivals.get(i)))
            .mapToObj(i -> leased.get(i).row().claim())
            .toList());
    return verdicts;
  }

  private static boolean isLeased(Arrival now, Arrival before) {
    return !Objects.equals(now.row().publishAt(), before.row().publishAt());
  }

  /** A task that is not accepted yet belongs to {@link FirstPublish}. */
  private Arrival leased(Arrival arrival) {
    NewRow row = arrival.row();
    Instant lease =
        arrival.refusal() == null && row.accepted() && row.isReady()
            ? relay.leaseFor(row.task().queue())
            : null;
    return lease == null ? arrival : arrival.with(row.leasedUntil(lease, true));
  }

  private static List<Verdict> start(
      ClaimLoop claims, List<Arrival> arrivals, Function<List<Arrival>, List<Verdict>> insert) {
    EagerClaims eager =
        arrivals.stream().allMatch(call -> call.refusal() == null)
            ? claims.reserve(arrivals.stream().map(Arrival::row).toList())
            : null;
    if (eager == null) {
      return insert.apply(arrivals);
    }
    List<Verdict> verdicts;
    try {
      verdicts =
          insert.apply(
              IntStream.range(0, arrivals.size())
                  .mapToObj(i -> arrivals.get(i).with(eager.rows().get(i)))
                  .toList());
    } catch (RuntimeException | Error e) {
      eager.failed();
      throw e;
    }
    FailPoint.EAGER_COMMITTED.hit();
    eager.inserted(i -> verdicts.get(i).isAdded());
    return verdicts;
  }

  private void publish(List<Claim> claims) {
    try {
      relay.publishNew(claims);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the leases end, and a relay takes over
    } catch (StoreUnavailableException e) {
      log.debug("Failed to publish new tasks; a relay takes over", e);
    }
  }
}
