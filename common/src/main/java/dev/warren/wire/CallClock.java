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

  /** Returns a call whose countdown, and that of its follow-up, counts from this clock's time. */
  public <R> TaskCall<R> counted(TaskCall<R> given) {
    if (ofATest == null) {
      return given;
    }
    TaskCall<?> followUp = given.followUp();
    TaskCall<R> call = followUp == null ? given : given.onFailure(counted(followUp));
    Duration countdown = call.countdown();
    return countdown == null ? call : call.notBefore(now().plus(countdown));
  }
}
