package dev.warren.engine.intake;

import dev.warren.engine.history.AuditEntry;
import dev.warren.engine.history.AuditWriter;
import dev.warren.engine.task.StoreIds;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;

/** Records the changes that clients make over the broker, as those over REST are recorded. */
record RequestAudit(AuditWriter writer, Clock clock) {
  /** The broker does not say whose message it delivers. No name of an API key has a colon. */
  private static final String CALLER = "broker:client";

  /** What REST answers to such a change. */
  private static final int ACCEPTED = 202;

  void changed(String action, UUID task, String parameters) {
    Instant now = clock.instant();
    writer.record(
        new AuditEntry(
            StoreIds.next(now.toEpochMilli()),
            now,
            CALLER,
            action,
            task.toString(),
            parameters,
            1,
            ACCEPTED));
  }
}
