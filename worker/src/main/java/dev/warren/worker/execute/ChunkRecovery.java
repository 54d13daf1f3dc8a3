package dev.warren.worker.execute;

import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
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
record ChunkRecovery(
    StepRun steps,
    BooleanSupplier revoked,
    BiFunction<TaskMessage, Consumer<Outcome>, Outcome> executor) {
  private static final Logger log = LoggerFactory.getLogger(ChunkRecovery.class);

  Outcome runItems(TaskMessage chunk, Consumer<Outcome> stuck) {
    return withFinishedItems(
        chunk, executor.apply(chunk, early -> stuck.accept(withFinishedItems(chunk, early))));
  }

  /**
   * Any item of a batch may be at fault, so one fails only if it has run first and alone. {@link
   * MapTask} splits the first batch of a chunk that has a lost attempt. A stuck batch fails the
   * rest of the chunk, because its items would otherwise run twice at once.
   */
  Outcome runBatches(TaskMessage chunk, Consumer<Outcome> stuck) {
    AtomicBoolean isStuck = new AtomicBoolean();
    Outcome outcome =
        withFinishedItems(
            chunk,
            executor.apply(
                chunk,
                early -> {
                  isStuck.set(true);
                  TaskError error = Objects.requireNonNull(early.error()).endingChunk();
                  stuck.accept(
                      withFinishedItems(
                          chunk, new Outcome(early.kind(), null, error, null, early.log())));
                }));
    if (!isAborted(outcome) || isStuck.get() || revoked.getAsBoolean()) {
      return outcome;
    }
    List<Object> values = steps.finishedItems();
    if (values.isEmpty() && chunk.lostAttempts() > 0) {
      return outcome;
    }
    log.warn(
        "a batch of task {} in chunk {} has failed as a whole, and its items run again: {}",
        MapTask.called(chunk),
        chunk.id(),
        Objects.requireNonNull(outcome.error()).message());
    return values.isEmpty()
        ? runBatches(chunk.withLostAttempts(1), stuck)
        : ChunkResults.continueAfter(values).withLog(outcome.log());
  }

  private static boolean isAborted(Outcome outcome) {
    return outcome.kind() == Outcome.Kind.LOST || outcome.hasTimeLimitError();
  }

  private Outcome withFinishedItems(TaskMessage chunk, Outcome outcome) {
    boolean isStopped = outcome.kind() == Outcome.Kind.ABANDONED;
    if (outcome.value() != null
        || !(isAborted(outcome) || isStopped || outcome.kind() == Outcome.Kind.REVOKED)) {
      return outcome;
    }
    List<Object> values = steps.finishedItems();
    if (values.size() == MapTask.size(chunk)) {
      return Outcome.succeeded(values).withLog(outcome.log());
    }
    if (values.isEmpty() && !isAborted(outcome)) {
      return outcome;
    }
    return isStopped
        ? ChunkResults.continueAfter(values)
        : new Outcome(outcome.kind(), values, outcome.error(), outcome.retryAfter(), outcome.log());
  }
}
