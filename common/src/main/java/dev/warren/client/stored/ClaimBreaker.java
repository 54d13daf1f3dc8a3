package dev.warren.client.stored;

import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.time.Deadline;
import dev.warren.wire.step.StepAnswer;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker for the claims of one store, so that tasks which wait for an engine block no
 * slots. While engines are silent, one claim at a time probes, and all others end at once.
 * Thread-safe.
 */
final class ClaimBreaker {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Longer than {@link #TIMEOUT}, so that tasks still begin with a slow engine. */
  private static final Duration PROBE_TIMEOUT = IntakeTopology.REQUEST_TIMEOUT;

  private static final Duration BETWEEN_PROBES = Duration.ofSeconds(1);

  /**
   * @param last the latest outcome without an answer
   */
  private record Silence(StepAnswer last, Deadline nextProbe) {}

  private @Nullable Silence silence; // guarded by this

  /** Sends a request with a timeout, unless engines are silent and it is not the probe. */
  StepAnswer call(Function<Duration, StepAnswer> request) {
    boolean isProbe;
    synchronized (this) {
      isProbe = silence != null;
      if (silence != null) {
        if (!silence.nextProbe.hasPassed()) {
          return silence.last;
        }
        silence = new Silence(silence.last, Deadline.in(PROBE_TIMEOUT.multipliedBy(2)));
      }
    }
    StepAnswer answer = request.apply(isProbe ? PROBE_TIMEOUT : TIMEOUT);
    synchronized (this) {
      if (!(answer instanceof StepAnswer.Silent)) {
        silence = null;
      } else if (isProbe || silence == null) {
        silence = new Silence(answer, Deadline.in(BETWEEN_PROBES));
      }
    }
    return answer;
  }
}
