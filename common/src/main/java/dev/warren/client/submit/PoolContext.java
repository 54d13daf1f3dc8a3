package dev.warren.client.submit;

import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenSettings;
import dev.warren.client.result.CallbackRunner;
import dev.warren.client.result.PendingResults;
import dev.warren.client.result.ResultReader;
import dev.warren.client.result.Revoker;
import dev.warren.concurrent.Threads;
import dev.warren.event.SentEvents;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** The services of one client that all of its pools share. Thread-safe. */
public abstract class PoolContext {

  private final WarrenSettings settings;
  private final WireFormat wire;
  private final WireFormat localWire;
  private final WarrenTelemetry telemetry;
  private final @Nullable SentEvents events;
  private final PendingResults pending;
  private final ResultReader results;
  private final InputFeeders feeders;
  private final CallbackRunner callbacks = new CallbackRunner(CallbackRunner.LIMIT);
  private final ScheduledExecutorService timer = Threads.scheduler("warren-retry");
  private final Acceptances acceptances = new Acceptances(timer);
  private final Interceptors interceptors = new Interceptors();
  private volatile boolean measuresChunks = true; // written before the first map

  protected PoolContext(
      WarrenSettings settings,
      WireFormat wire,
      WarrenTelemetry telemetry,
      @Nullable SentEvents events) {
    this.settings = settings;
    this.wire = wire;
    this.localWire = LocalWorkers.format(wire);
    this.telemetry = telemetry;
    this.events = events;
    this.pending = new PendingResults(settings.maxPending());
    this.results = new ResultReader(wire);
    this.feeders = new InputFeeders(settings.publishTimeout(), telemetry);
  }

  public WarrenSettings settings() {
    return settings;
  }

  /** Returns the format of what goes to the default queue. */
  public WireFormat wire() {
    return wire;
  }

  /** Returns the format of what stays on this machine, where a value may be larger. */
  public WireFormat localWire() {
    return localWire;
  }

  /** Returns the format of what goes to a queue. */
  public WireFormat wireOf(String queue) {
    return portTo(queue) == null ? wire() : localWire();
  }

  /** Returns the way to a queue; null if that is the {@link #broker}. */
  public abstract @Nullable TaskPort portTo(String queue);

  /** Returns the objects on which the workers of this client run a task of a queue. */
  public List<Object> receivers(String queue, String task) {
    return List.of();
  }

  /** Returns the broker of a client that has one. */
  public Broker broker() {
    throw new IllegalStateException("this Warren has no broker");
  }

  /** Returns whether a reply queue is declared, so that replies reach it. */
  public boolean isReplyQueueDeclared(String queue) {
    return true;
  }

  /** Returns the handles that wait for a reply. */
  public PendingResults pending() {
    return pending;
  }

  public CallbackRunner callbacks() {
    return callbacks;
  }

  public ResultReader results() {
    return results;
  }

  public abstract Revoker revoker();

  public Interceptors interceptors() {
    return interceptors;
  }

  public Acceptances acceptances() {
    return acceptances;
  }

  public InputFeeders feeders() {
    return feeders;
  }

  /** Returns whether a map sizes its chunks by the time that they take. */
  public boolean measuresChunks() {
    return measuresChunks;
  }

  /** Lets maps keep the size of their chunks, because a test decides when tasks run. */
  public final void fixChunks() {
    measuresChunks = false;
  }

  /** Returns what reports sent tasks to monitors; null if there are none. */
  public @Nullable SentEvents events() {
    return events;
  }

  /** Returns what records the tasks that are sent. */
  public WarrenTelemetry telemetry() {
    return telemetry;
  }

  /** Returns the timer of retries; its jobs must not block. */
  public ScheduledExecutorService timer() {
    return timer;
  }

  /**
   * Does nothing while the client is open.
   *
   * @throws PoolClosedException if the client is closed
   */
  public abstract void requireOpen();
}
