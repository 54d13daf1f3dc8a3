package dev.warren.engine.submit;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.logging.OncePerMinute;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Accepts tasks: the one operation behind all doors. Thread-safe; blocks for the database.
 *
 * <ol>
 *   <li><b>I1</b> Calls are stored in their order, and committed when {@link #accept} returns.
 *   <li><b>I2</b> A call with its caller's id changes nothing if it comes again.
 *   <li><b>I3</b> A call that is refused delays no other. With its caller's id, it becomes a failed
 *       task.
 * </ol>
 */
public final class Acceptor {

  private static final int MAX_ROWS = 1000;
  private static final String UNSTORABLE = "the store cannot hold this call; see the engine's log";
  private static final Logger log = LoggerFactory.getLogger(Acceptor.class);

  private final ArrivalRows rows;
  private final FirstDispatch dispatch;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();

  public Acceptor(ArrivalRows rows, FirstDispatch dispatch, Clock clock) {
    this.rows = rows;
    this.dispatch = dispatch;
    this.clock = clock;
  }

  /**
   * Stores calls, and returns the verdict of each in the same order.
   *
   * @throws StoreUnavailableException if the database fails; earlier calls may be stored
   */
  public List<Verdict> accept(List<Arrival> arrivals) {
    List<Verdict> verdicts = new ArrayList<>(arrivals.size());
    while (verdicts.size() < arrivals.size()) {
      verdicts.addAll(store(nextBatch(arrivals, verdicts.size())));
    }
    for (int i = 0; i < verdicts.size(); i++) {
      String why = verdicts.get(i).refusal();
      if (why != null && arrivals.get(i).hasCallersId() && logLimit.tryAcquire("refused")) {
        log.warn(
            "Refused task {} from the intake; it is stored as failed: {}",
            arrivals.get(i).id(),
            why);
      }
    }
    return verdicts;
  }

  /** A batch ends before a second call with one id or key, which has to find the first. */
  private static List<Arrival> nextBatch(List<Arrival> arrivals, int from) {
    Set<UUID> ids = new HashSet<>();
    int to = from;
    while (to < arrivals.size()
        && to - from < MAX_ROWS
        && Collections.disjoint(ids, arrivals.get(to).ids())) {
      ids.addAll(arrivals.get(to++).ids());
    }
    return arrivals.subList(from, to);
  }

  private List<Verdict> store(List<Arrival> batch) {
    try {
      return dispatch.around(batch, this::insert);
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      if (batch.size() > 1) {
        return batch.stream().map(one -> store(List.of(one)).get(0)).toList();
      }
      Arrival call = batch.get(0);
      log.error("Failed to store task {}; it is refused", call.id(), e);
      return call.hasCallersId()
          ? insert(List.of(asText(call)))
          : List.of(Verdict.refused(UNSTORABLE));
    }
  }

  private List<Verdict> insert(List<Arrival> arrivals) {
    return rows.add(arrivals, DatabaseTime.micros(clock.instant()));
  }

  /** Returns a refusal that has the call as its one argument, and nothing else of it. */
  private static Arrival asText(Arrival call) {
    NewRow row = call.row();
    StoredTask task =
        StoredTask.submitted(
            call.id(),
            Arrival.UNREADABLE,
            Arrival.UNREADABLE,
            TaskOptions.NONE,
            row.task().submittedAt(),
            null);
    String text = String.join(" ", row.task().task(), row.args(), row.kwargs());
    String args = JsonMapper.shared().writeValueAsString(List.of(text));
    return new Arrival(NewRow.due(task, args, "{}"), true, null, UNSTORABLE);
  }
}
