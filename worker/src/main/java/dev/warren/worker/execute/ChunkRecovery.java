package dev.warren.worker.execute;

import dev.warren.wire.StuckBatch;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.CustomHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a stored chunk so that a lost child, a stuck thread or a time limit fails only the item at
 * fault. The finished items keep their values.
 *
 * @param steps has heard of the finished items
 * @param executor runs a message, and tells its second argument if the thread is stuck
 */
@NullMarked
public record ChunkRecovery(
    StepRun steps,
    BooleanSupplier revoked,
    BiFunction<TaskMessage, Consumer<Outcome>, Outcome> executor) {
  private static final Logger log = LoggerFactory.getLogger(ChunkRecovery.class);

  private static final TaskError SUSPECT =
      new TaskError(
          TaskError.SUSPECT_ITEM, "its next item was cut short, and runs again alone", null);

  Outcome runItems(TaskMessage chunk, Consumer<Outcome> stuck) {
    Outcome outcome = executor.apply(chunk, early -> stuck.accept(withStuckItems(chunk, early)));
    return withFinishedItems(steps, chunk, outcome);
  }

  /** Any item of a batch may be at fault, so one fails only if it has run first and alone. */
  Outcome runBatches(TaskMessage chunk, int size, Consumer<Outcome> stuck) {
    AtomicBoolean isStuck = new AtomicBoolean();
    Outcome outcome =
        runItems(
            chunk,
            early -> {
              isStuck.set(true);
              stuck.accept(early);
            });
    if (!isAborted(outcome) || isStuck.get() || revoked.getAsBoolean()) {
      return outcome;
    }
    List<Object> values = steps.finishedItems();
    boolean ranAlone = values.size() < MapTask.suspects(chunk, size);
    if (ranAlone && values.isEmpty()) {
      return outcome;
    }
    log.warn(
        "a batch of task {} in chunk {} has failed as a whole, and its items run again: {}",
        MapTask.called(chunk),
        chunk.id(),
        Objects.requireNonNull(outcome.error()).message());
    if (values.isEmpty()) {
      return runBatches(chunk.withHeader(CustomHeaders.SPLIT_BATCH, size), size, stuck);
    }
    return ranAlone
        ? new Outcome(Outcome.Kind.RETRY, values, SUSPECT, Duration.ZERO, outcome.log())
        : ChunkResults.continueAfter(values).withLog(outcome.log());
  }

  private Outcome withStuckItems(TaskMessage chunk, Outcome stuck) {
    List<Object> values = steps.finishedItems();
    int running = steps.batchEnd() - values.size();
    return running > 1
        ? new Outcome(
            stuck.kind(), StuckBatch.json(values, running), stuck.error(), null, stuck.log())
        : withFinishedItems(steps, chunk, stuck);
  }

  private static boolean isAborted(Outcome outcome) {
    return outcome.kind() == Outcome.Kind.LOST || outcome.hasTimeLimitError();
  }

  /** Adds the values of the finished items to the outcome of a run that was cut short. */
  public static Outcome withFinishedItems(StepRun steps, TaskMessage chunk, Outcome outcome) {
    boolean isStopped = outcome.kind() == Outcome.Kind.ABANDONED;
    if (outcome.value() != null
        || !(isAborted(outcome) || isStopped || outcome.kind() == Outcome.Kind.REVOKED)) {
      return outcome;
    }
    List<Object> values = steps.finishedItems();
    if (values.isEmpty() && !isAborted(outcome)) {
      return outcome;
    }
    if (values.size() == MapTask.size(chunk)) {
      return Outcome.succeeded(values).withLog(outcome.log());
    }
    return isStopped
        ? ChunkResults.continueAfter(values)
        : new Outcome(outcome.kind(), values, outcome.error(), outcome.retryAfter(), outcome.log());
  }
}
