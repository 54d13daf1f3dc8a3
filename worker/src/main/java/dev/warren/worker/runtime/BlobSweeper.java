package dev.warren.worker.runtime;

import dev.warren.WarrenException;
import dev.warren.client.stored.StepClient;
import dev.warren.concurrent.FailingJobs;
import dev.warren.concurrent.Threads;
import dev.warren.payload.BlobCodec;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.BlobName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the blobs that are older than {@link BlobCodec#keep()}, unless a stored task needs them.
 * Workers do this because they have the blob store, and an engine has not. A blob of a stored task
 * goes only after an engine has said so. Any number of workers may sweep at once.
 */
final class BlobSweeper implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(BlobSweeper.class);
  private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
  private static final int TASKS_OF_A_REQUEST = 5_000;
  private static final String JOB = "blob-sweep";
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(30);

  private final Transport transport;
  private final WireFormat wire;
  private final FailingJobs jobs;
  private final ScheduledExecutorService thread = Threads.scheduler("warren-blobs");

  BlobSweeper(Transport transport, WireFormat wire, FailingJobs jobs) {
    this.jobs = jobs;
    this.transport = transport;
    this.wire = wire;
  }

  void start() {
    BlobCodec blobs = wire.payloads().blobs();
    if (blobs != null) {
      long pause = 1_000 * Math.min(LONGEST_PAUSE.toSeconds(), blobs.keep().toSeconds());
      Threads.later(
          thread,
          ThreadLocalRandom.current().nextLong(pause),
          () -> sweep(blobs, pause, RETRY_PAUSE.toMillis()));
    }
  }

  /**
   * After a failure, the pause begins short and doubles, so that the problem soon ends with its
   * cause.
   */
  private void sweep(BlobCodec blobs, long pause, long retryPause) {
    boolean isComplete = false;
    try {
      isComplete = new Sweep().run(blobs);
    } finally {
      if (isComplete) {
        jobs.advanced(JOB);
      } else {
        jobs.failed(
            JOB, "the blob store or the engine does not answer", LONGEST_PAUSE.multipliedBy(2));
      }
      long wait = isComplete ? pause : Math.min(pause, retryPause);
      long nextRetry = isComplete ? RETRY_PAUSE.toMillis() : 2 * wait;
      Threads.later(thread, wait, () -> sweep(blobs, pause, nextRetry));
    }
  }

  private final class Sweep {
    private final Map<UUID, List<String>> ofStoredTasks = new HashMap<>();
    private boolean isEngineSilent;

    boolean run(BlobCodec blobs) {
      // A name has whole seconds only.
      long before = Instant.now().getEpochSecond() - blobs.keep().toSeconds();
      try {
        blobs.store().list(name -> take(name, before));
        askAndDelete();
        return !isEngineSilent;
      } catch (IOException e) {
        log.warn(
            "Failed to list the blobs in {}; the next sweep tries again: {}",
            blobs.store(),
            e.toString());
        return false;
      }
    }

    private void take(String name, long before) {
      BlobName blob = BlobName.parse(name);
      if (blob == null || blob.since().getEpochSecond() >= before || thread.isShutdown()) {
        return;
      }
      UUID task = blob.storedTask();
      if (task == null) {
        wire.payloads().discard(List.of(name));
      } else if (!isEngineSilent) {
        ofStoredTasks.computeIfAbsent(task, first -> new ArrayList<>()).add(name);
        if (ofStoredTasks.size() == TASKS_OF_A_REQUEST) {
          askAndDelete();
        }
      }
    }

    private void askAndDelete() {
      if (ofStoredTasks.isEmpty()) {
        return;
      }
      ScheduledExecutorService timer = Threads.scheduler("warren-blobs-timer");
      try (StepClient engine = new StepClient(transport, wire, timer)) {
        Set<UUID> owners = ofStoredTasks.keySet();
        // Pools share values without any engine. The first engine declares the intake.
        boolean isOnlyOfPools =
            owners.stream().allMatch(BlobName::isShareOwner)
                && !transport.ownEngine().exists()
                && transport.intakeCount() == null;
        Set<UUID> gone = isOnlyOfPools ? owners : engine.unneeded(owners);
        gone.forEach(task -> wire.payloads().discard(ofStoredTasks.getOrDefault(task, List.of())));
      } catch (WarrenException e) {
        isEngineSilent = true;
        if (!thread.isShutdown()) {
          log.warn(
              "Old blobs of stored tasks stay until an engine tells which it needs: {}",
              e.getMessage());
        }
      } finally {
        timer.shutdownNow();
      }
      ofStoredTasks.clear();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
