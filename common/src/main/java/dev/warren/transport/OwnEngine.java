package dev.warren.transport;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.time.Deadline;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The engine in a client's own application, if it has one. Thread-safe. */
public final class OwnEngine {

  /** Takes requests without the broker. */
  public interface Door {
    /** Returns what serves the application's client. */
    LocalEngine forClients();

    /** Commits a run's request, and then completes the answer. Never blocks. */
    void step(RunRequest request, CompletableFuture<StepAnswer> answer);

    /**
     * Records replies of the application's own worker. Never blocks.
     *
     * @return null unless this engine consumes the queue. Completes after the commit, and fails if
     *     the replies have to take the broker
     */
    @Nullable CompletableFuture<?> reply(String queue, WireMessage replies);
  }

  private static final Duration REST = Duration.ofSeconds(30);

  private volatile @Nullable Runnable starter; // set once
  private volatile @Nullable Door door; // written by the thread that starts or stops the engine
  private volatile boolean hasStopped;
  private volatile @Nullable String refusal; // set once
  private volatile CompletableFuture<Void> workerMayStart =
      CompletableFuture.completedFuture(null); // written by one thread of the engine
  private volatile boolean lacksWorker; // written before the engine starts
  private volatile boolean givesWay; // written by one thread of the engine
  private volatile @Nullable String foreignIntake; // written by the thread that claims the intake
  private volatile Deadline rests = Deadline.in(Duration.ZERO); // written by any caller

  /** Announces the engine, with what starts it if a caller needs it before its turn. */
  public void expect(Runnable start) {
    starter = start;
  }

  /** Whether the application has an engine, which may not run. */
  public boolean exists() {
    return starter != null;
  }

  /** Notes whether the application has an engine, but no worker. */
  public void lacksWorker(boolean does) {
    lacksWorker = does;
  }

  public boolean lacksWorker() {
    return lacksWorker;
  }

  /** Notes whether the application's worker has to wait before it takes its first task. */
  public void holdsWorker(boolean does) {
    if (!does) {
      workerMayStart.complete(null);
    } else if (workerMayStart.isDone()) {
      workerMayStart = new CompletableFuture<>();
    }
  }

  public boolean holdsWorker() {
    return !workerMayStart.isDone();
  }

  /** Completes once the engine no longer {@link #holdsWorker holds the worker}. */
  public CompletionStage<Void> workerMayStart() {
    return workerMayStart;
  }

  /** Notes why no engine will ever take this application's calls. */
  public void refuse(String why) {
    refusal = why;
  }

  /** Notes that the engine runs. */
  public void started(Door opened) {
    door = opened;
    hasStopped = false;
  }

  /** Notes that the engine stops. */
  public void stopped() {
    hasStopped = true;
    door = null;
  }

  /** Returns null unless the engine runs. */
  public @Nullable Door door() {
    return door;
  }

  /**
   * Call it before a message to any engine, on the caller's thread.
   *
   * @throws EngineUnavailableException if another store's would get it
   */
  public void requireOwnIntake() {
    String foreign = foreignIntake;
    if (foreign != null) {
      throw new EngineUnavailableException(foreign);
    }
  }

  /**
   * Call it before a message that no other engine may get, on the caller's thread.
   *
   * @throws EngineUnavailableException if the engine has stopped
   */
  public void needsThis() {
    String why = refusal;
    if (why != null) {
      throw new ConfigurationException(why, null);
    }
    Runnable start = starter;
    if (start != null && door == null && !hasStopped) {
      start.run();
    }
    if (hasStopped) {
      throw new EngineUnavailableException(
          "the engine has stopped with its application, and nothing was done; a transaction can still enqueue for the next start");
    }
  }

  /** As {@link #door}, for work that any engine can do: null for a while after {@link #failed}. */
  public @Nullable Door shortcut() {
    return rests.hasPassed() ? workingDoor() : null;
  }

  /** Notes whether the engine lacks its database, while another engine of the store runs. */
  public void givesWay(boolean does) {
    givesWay = does;
  }

  /** Notes why the intake is another store's; null if it is this engine's. */
  public void foreignIntake(@Nullable String why) {
    foreignIntake = why;
  }

  public @Nullable String foreignIntake() {
    return foreignIntake;
  }

  /** As {@link #door}, but null while the engine {@link #givesWay}. */
  public @Nullable Door workingDoor() {
    return givesWay ? null : door;
  }

  /** Returns what serves the application's client; null unless there is a {@link #workingDoor}. */
  public @Nullable LocalEngine forClients() {
    Door open = workingDoor();
    return open == null ? null : open.forClients();
  }

  /** Notes that the engine has not done such work, perhaps because it alone lacks the database. */
  public void failed() {
    rests = Deadline.in(REST);
  }

  /** Ends the time after {@link #failed}, because the engine works, or the other way does not. */
  public void recovered() {
    rests = Deadline.in(Duration.ZERO);
  }
}
