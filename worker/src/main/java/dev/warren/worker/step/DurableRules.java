package dev.warren.worker.step;

import dev.warren.wire.codec.Causes;
import dev.warren.wire.step.StepRecord;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Retry;
import dev.warren.worker.outcome.RetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * What the annotations of a durable task say.
 *
 * @param ofSteps the tries of a step without its own
 */
public record DurableRules(Retry ofSteps, List<Class<? extends Throwable>> failOn) {

  private static final double JITTER = 0.2;

  /** Whether an exception is the code's own "no". */
  boolean isFinal(Throwable thrown) {
    Throwable own = unwrapped(thrown);
    return own instanceof DoNotRetry || failOn.stream().anyMatch(type -> type.isInstance(own));
  }

  /** Whether a child has failed by a "no". */
  boolean isFinal(StepRecord child) {
    String type = Objects.requireNonNull(child.error()).type();
    return StepRecord.FAILED_ON_PURPOSE.equals(child.value())
        || type.equals(DoNotRetry.class.getSimpleName())
        || failOn.stream().anyMatch(listed -> listed.getSimpleName().equals(type));
  }

  /** An exception without the wrappers in which it has left another thread. */
  static Throwable unwrapped(Throwable thrown) {
    return Causes.of(thrown).stream()
        .filter(
            cause -> !(cause instanceof CompletionException || cause instanceof ExecutionException))
        .findFirst()
        .orElse(thrown);
  }

  /** The wait before the next try of a step that has used so many; null if there is none. */
  @Nullable Duration before(Retry retry, Exception thrown, int tries) {
    return isFinal(thrown)
        ? null
        : new RetryPolicy(
                retry.tries() - 1,
                retry.backoff(),
                retry.maxBackoff(),
                JITTER,
                List.of(Exception.class),
                retry.notOn())
            .before(thrown, tries - 1);
  }
}
