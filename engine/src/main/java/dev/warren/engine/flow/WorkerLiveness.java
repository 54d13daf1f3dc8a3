package dev.warren.engine.flow;

import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Tells for how long a run has not died with its worker. */
@NullMarked
@FunctionalInterface
public interface WorkerLiveness {

  /** For callers that admit nothing, and for the test kit, whose worker cannot die unnoticed. */
  WorkerLiveness ASSUMED = (_, _) -> Duration.ofDays(1);

  /** Returns for how long after a time a worker's process is known to have lived; 0 if unknown. */
  Duration aliveSince(String worker, Instant startedAt);

  /** Returns the liveness that the heartbeats of workers show. */
  static WorkerLiveness of(WorkerRegistry workers) {
    return (name, startedAt) ->
        workers.find(name).map(worker -> shownBy(worker.event(), startedAt)).orElse(Duration.ZERO);
  }

  /** Uses the heartbeat's own time, because an engine may read the last one of a dead instance. */
  private static Duration shownBy(WorkerEvent heartbeat, Instant startedAt) {
    double seconds =
        heartbeat.fields().path("timestamp").asDouble(0) - startedAt.toEpochMilli() / 1e3;
    // A restarted container has the same name. Its uptime is rounded down to seconds.
    boolean hasRestarted = heartbeat.warren("uptime").asDouble(seconds) + 1 < seconds;
    return hasRestarted || seconds <= 0 ? Duration.ZERO : Duration.ofMillis((long) (seconds * 1e3));
  }
}
