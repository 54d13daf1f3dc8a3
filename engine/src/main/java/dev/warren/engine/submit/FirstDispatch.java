package dev.warren.engine.submit;

import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what an insert does for tasks that can run at once, so that they need no claim by the
 * relay. Thread-safe.
 */
public record FirstDispatch(OutboxRelay relay, EagerStart eager) {

  private static final Logger log = LoggerFactory.getLogger(FirstDispatch.class);

  /**
   * Inserts calls, and sends the new tasks on. Only a failure of the insert is thrown.
   *
   * @param insert commits calls, and returns their verdicts
   */
  List<Verdict> around(
      List<Arrival> arrivals, boolean areOwn, Function<List<Arrival>, List<Verdict>> insert) {
    List<Arrival> leased = arrivals.stream().map(this::leased).toList();
    Arrival first = leased.get(0);
    if (areOwn
        && leased.size() == 1
        && isLeased(first, arrivals.get(0))
        && !first.mayBeKnown()
        && eager.suits(first.row())) {
      return startEagerly(first, insert);
    }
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

  private List<Verdict> startEagerly(Arrival call, Function<List<Arrival>, List<Verdict>> insert) {
    NewRow row = call.row();
    List<Verdict> verdicts = new ArrayList<>(1);
    eager.publishAndInsert(
        row.task(),
        () -> publish(List.of(row.claim())),
        task -> {
          NewRow changed = new NewRow(task, row.args(), row.kwargs(), row.publishAt(), true, null);
          verdicts.addAll(insert.apply(List.of(call.with(changed))));
          return verdicts.get(0).isAdded();
        });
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
