package dev.warren.worker.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Whether a worker rehearses (also {@code warren.worker.*}).
 *
 * @param rehearse whether the worker first tries its build against the unfinished stored tasks of
 *     its queues. With before-start, it starts only if it would harm none. With only, it prints the
 *     result and exits. Code of durable tasks outside steps does run. Default: off
 */
@ConfigurationProperties("warren.worker")
public record RehearsalProperties(Rehearse rehearse) {
  /** When a worker rehearses. */
  public enum Rehearse {
    /** Never. */
    OFF,
    /** Before it takes tasks. */
    BEFORE_START,
    /** In place of taking tasks. */
    ONLY
  }

  /** Fills in what was left out. */
  public RehearsalProperties(@Nullable Rehearse rehearse) {
    this.rehearse = rehearse == null ? Rehearse.OFF : rehearse;
  }
}
