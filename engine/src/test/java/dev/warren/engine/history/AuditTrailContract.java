package dev.warren.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import dev.warren.engine.task.StoreIds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** What the audit keeps, with any database. */
public abstract class AuditTrailContract {

  private static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

  protected abstract DataSource emptyDatabase();

  private static AuditEntry entry(Instant at, String caller, String action) {
    return new AuditEntry(
        StoreIds.next(at.toEpochMilli()), at, caller, action, "mail", "broken", 3, 200);
  }

  @Test
  void itListsChangesByCallerActionAndTimeFromNewToOld() {
    AuditTrail trail = new AuditTrail(new Database(emptyDatabase()));
    AuditEntry first = entry(NOON, "ann", "queue.pause");
    AuditEntry second = entry(NOON.plusSeconds(1), "bob", "queue.pause");
    AuditEntry third = entry(NOON.plusSeconds(2), "ann", "queue.resume");
    trail.add(List.of(first, second, third));
    trail.add(List.of(third));

    assertThat(trail.list(null, null, null, null, 10)).containsExactly(third, second, first);
    assertThat(trail.list("ann", null, null, null, 10)).containsExactly(third, first);
    assertThat(trail.list(null, "queue.pause", null, null, 1)).containsExactly(second);
    assertThat(trail.list(null, null, second.at(), null, 10)).containsExactly(third, second);
    assertThat(trail.list(null, null, Instant.MAX, null, 10)).isEmpty();
    assertThat(trail.list(null, null, Instant.MIN, null, 10)).hasSize(3);
    assertThat(trail.list(null, null, null, second.id(), 10)).containsExactly(first);
  }

  @Test
  void itForgetsChangesAfter90Days() {
    AuditTrail trail = new AuditTrail(new Database(emptyDatabase()));
    AuditEntry old = entry(NOON.minus(Duration.ofDays(91)), "ann", "queue.pause");
    AuditEntry recent = entry(NOON.minus(Duration.ofDays(89)), "ann", "queue.pause");
    trail.add(List.of(old, recent));

    trail.prune(NOON);

    assertThat(trail.list(null, null, null, null, 10)).containsExactly(recent);
  }
}
