package dev.warren.worker.step;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Slice;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.worker.outcome.Outcome;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The way from a claimed task's code to its store: through the broker, or a child's socket. */
public interface StepLine {
  /** Asks in the name of the run. Blocks; never throws. */
  StepAnswer ask(StepRequest request);

  /** Reads a large value in its slices. */
  static String sliced(String name, Function<ReadSlice, StepAnswer> slices) {
    StringBuilder value = new StringBuilder();
    while (slices.apply(new ReadSlice(name, value.length())) instanceof Slice slice) {
      value.append(slice.text());
      if (!slice.hasMore()) {
        break;
      }
    }
    return value.toString();
  }

  /** Returns whether the task is cancelled, and runs only to record its undo calls. */
  default boolean isUndoReplay() {
    return false;
  }

  /**
   * Returns whether the run's claim still holds. Call it after the last wait before the task's
   * code, and return {@link Outcome#staleClaim} if it does not. May block.
   */
  default boolean mayBegin() {
    return true;
  }

  /** As {@link #mayBegin}, for the task that this thread is about to run. */
  static boolean currentMayBegin() {
    StepLine line = current();
    return line == null || line.mayBegin();
  }

  /** The format of values and calls. */
  WireFormat wire();

  /** Records the spans of steps. */
  default WarrenTelemetry telemetry() {
    return WarrenTelemetry.NONE;
  }

  /** The line of the task that this thread is about to run; null if no store knows its runs. */
  static @Nullable StepLine current() {
    return CurrentLine.LINE.get();
  }

  /** Makes a line that of this thread while an executor runs. */
  static <T extends @Nullable Outcome> T during(StepLine line, Supplier<T> run) {
    CurrentLine.LINE.set(line);
    try {
      return run.get();
    } finally {
      CurrentLine.LINE.remove();
    }
  }

  /** Hides the variable, which an interface would publish. */
  final class CurrentLine {
    private static final ThreadLocal<@Nullable StepLine> LINE = new ThreadLocal<>();

    private CurrentLine() {}
  }

  /** A transaction is repeated if its connection is lost, which a run's successor may have done. */
  static Callable<byte[]> repeatedOnlyWithClaim(@Nullable StepLine line, Callable<byte[]> work) {
    AtomicBoolean hasBegun = new AtomicBoolean();
    return () -> {
      if (hasBegun.getAndSet(true)) {
        requireClaim(line);
      }
      return work.call();
    };
  }

  static void requireClaim(@Nullable StepLine line) throws InterruptedException {
    if (line != null && !line.ask(new Commit()).goesOn()) {
      throw givenUp();
    }
  }

  static InterruptedException givenUp() {
    return new InterruptedException("this run was given up, so its transaction is rolled back");
  }
}
