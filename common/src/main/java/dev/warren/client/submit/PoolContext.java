package dev.warren.client.submit;

import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenSettings;
import dev.warren.client.result.CallbackRunner;
import dev.warren.client.result.PendingResults;
import dev.warren.client.result.ResultReader;
import dev.warren.client.result.Revoker;
import dev.warren.event.SentEvents;
import dev.warren.process.TaskPort;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** The services of one client that all of its pools share. Thread-safe. */
public interface PoolContext {
  WarrenSettings settings();

  /** Returns the format of what goes to the default queue. */
  WireFormat wire();

  /** Returns the format of what stays on this machine, where a value may be larger. */
  WireFormat localWire();

  /** Returns the format of what goes to a queue. */
  default WireFormat wireOf(String queue) {
    return portTo(queue) == null ? wire() : localWire();
  }

  /** Returns the way to a queue; null if that is the broker, and this a {@link ClientContext}. */
  @Nullable TaskPort portTo(String queue);

  /** Returns the handles that wait for a reply. */
  PendingResults pending();

  CallbackRunner callbacks();

  ResultReader results();

  Revoker revoker();

  Interceptors interceptors();

  Acceptances acceptances();

  InputFeeders feeders();

  /** Returns whether a map sizes its chunks by the time that they take. */
  boolean measuresChunks();

  /** Returns what reports sent tasks to monitors; null if there are none. */
  default @Nullable SentEvents events() {
    return null;
  }

  /** Returns what records the tasks that are sent. */
  WarrenTelemetry telemetry();

  /** Returns the timer of retries; its jobs must not block. */
  ScheduledExecutorService timer();

  /**
   * Does nothing while the client is open.
   *
   * @throws PoolClosedException if the client is closed
   */
  void requireOpen();
}
