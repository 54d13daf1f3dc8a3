package dev.warren.engine.dispatch;

import dev.warren.control.LostTaskDetector;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxClaims.Silent;
import dev.warren.rabbit.reply.ReplyBatches;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes lost tasks again: those whose queue was deleted or purged, or which the broker lost.
 * {@link LostTaskDetector} finds the tasks that neither wait in a queue nor run on a worker.
 *
 * <p>A worker no longer reports a task whose reply waits in the result queue. So no task counts as
 * lost while replies wait, and {@link OutboxClaims#republish} skips tasks that have changed
 * meanwhile.
 */
public final class Reconciler implements LostTaskDetector.Tracked {

  /** How many tasks of a queue are checked at a time. */
  private static final int MOST = 20_000;

  private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

  private final Supplier<Set<String>> queues;
  private final Predicate<String> isPaused;
  private final OutboxClaims store;
  private final ReplyBatches results;
  private final Clock clock;

  /** The candidates of the last search, by the id in their message. */
  private Map<String, Silent> silent = Map.of();

  /**
   * @param queues the queues to search
   */
  public Reconciler(
      Supplier<Set<String>> queues,
      Predicate<String> isPaused,
      OutboxClaims store,
      ReplyBatches results,
      Clock clock) {
    this.queues = queues;
    this.isPaused = isPaused;
    this.store = store;
    this.results = results;
    this.clock = clock;
  }

  @Override
  public boolean isPaused(String queue) {
    return isPaused.test(queue);
  }

  @Override
  public List<LostTaskDetector.Silent> silentFor(Duration time) {
    Instant now = clock.instant();
    long nanos = System.nanoTime();
    Map<String, Silent> found = new HashMap<>();
    List<LostTaskDetector.Silent> reported = new ArrayList<>();
    for (String queue : queues.get()) {
      for (Silent one : store.silent(queue, now.minus(time), MOST)) {
        String id = one.messageId().toString();
        found.put(id, one);
        reported.add(
            new LostTaskDetector.Silent(
                id,
                queue,
                nanos - Duration.between(one.since(), now).toNanos(),
                one.isRetrying())); // a countdown passes in the store
      }
    }
    silent = found;
    return reported;
  }

  @Override
  public boolean hasUnheardReplies() {
    return results.waiting() > 0;
  }

  @Override
  public void lost(List<String> ids, String why) {
    List<Silent> gone = ids.stream().map(silent::get).filter(one -> one != null).toList();
    try {
      Set<UUID> again = store.republish(gone, clock.instant());
      log.warn("{} tasks were lost on the broker and are published again: {}", again.size(), why);

    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; the search for lost tasks continues later", e);
    }
  }
}
