package dev.warren.wire;

import dev.warren.TaskCall;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The time at which calls are made: this machine's, unless a test has its own. Thread-safe. */
public final class CallClock {
  private volatile @Nullable Clock ofATest;

  /** From now on calls are made at the time of this clock. */
  public void follow(Clock clock) {
    ofATest = clock;
  }

  public Instant now() {
    Clock clock = ofATest;
    return clock == null ? Instant.now() : clock.instant();
  }

  /** Returns the earliest start of a call whose turn is now; null if it has none. */
  public @Nullable Instant eta(TaskCall<?> call) {
    Duration countdown = call.countdown();
    return countdown == null ? call.eta() : now().plus(countdown);
  }
}
