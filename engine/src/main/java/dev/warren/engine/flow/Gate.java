package dev.warren.engine.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a limit, or of one of its keys, during one round of the admission. Not thread-safe.
 *
 * <p>The rate is a token bucket, kept as the time of the next token. A task that is admitted and
 * has not started keeps its place in the bucket. So the bucket does not fill behind tasks that wait
 * for their workers, and no more than the burst start when these return.
 */
public final class Gate {

  private static final double NANOS = 1e9;
  private static final Duration LONGEST_REFILL = Duration.ofDays(3660);

  /** A change of the limit wakes the lanes earlier. */
  private static final Duration WHILE_PAUSED = Duration.ofDays(1);

  /**
   * Names a gate.
   *
   * @param key null for the total
   */
  public record Id(String limit, @Nullable String key) {}

  /**
   * What outlasts a round.
   *
   * @param openAt the earliest time of the next admission
   */
  public record Bucket(Instant openAt, int unstarted) {
    static final Bucket FULL = new Bucket(Instant.EPOCH, 0);
  }

  /** Why a gate admits no task. */
  public enum Block {
    /** Its concurrency or its rate is 0. */
    PAUSED,
    /** As many tasks are admitted as it allows. */
    FULL,
    /** A burst of tasks is admitted, and has not started. */
    UNSTARTED,
    /** Its next token is not due, or a task has closed it. */
    CLOSED
  }

  private final Id id;
  private final int most;
  private final int burst;
  private final boolean isPaused;
  private final long interval; // nanoseconds between two tokens; 0 without a rate
  private final Instant now;
  private final Bucket stored;
  private Instant openAt;
  private int admitted;
  private int unstarted;
  private boolean isChanged;

  Gate(Id id, Limit.Rule rule, Bucket stored, Instant now) {
    double perSecond = rule.perSecond();
    this.id = id;
    this.most = Objects.requireNonNullElse(rule.concurrent(), Integer.MAX_VALUE);
    this.burst = rule.burstInEffect();
    this.isPaused = most == 0 || perSecond == 0;
    this.interval = perSecond == 0 ? 0 : (long) (NANOS / perSecond);
    this.now = now;
    this.stored = stored;
    this.openAt = stored.openAt;
    keepPlaces(stored.unstarted);
  }

  private void keepPlaces(int places) {
    if (interval > 0) {
      notBefore(now.minus(refill(burst - places - 1L)));
    }
  }

  private Duration refill(long tokens) {
    Duration time = Duration.ofNanos(interval).multipliedBy(tokens);
    return time.compareTo(LONGEST_REFILL) > 0 ? LONGEST_REFILL : time;
  }

  private void notBefore(Instant time) {
    openAt = time.isAfter(openAt) ? time : openAt;
  }

  public Id id() {
    return id;
  }

  public int admitted() {
    return admitted;
  }

  public Instant openAt() {
    return openAt;
  }

  /**
   * Until when the lanes behind this gate need not be read; null if the end of a task may open it.
   */
  @Nullable Instant restsUntil() {
    Block block = block();
    return block == Block.PAUSED ? now.plus(WHILE_PAUSED) : block == Block.CLOSED ? openAt : null;
  }

  /** Counts a task that an earlier round has admitted. */
  void hold(boolean hasStarted) {
    admitted++;
    if (!hasStarted && interval > 0) {
      unstarted++;
    }
  }

  boolean hasUnstarted() {
    return unstarted > 0;
  }

  /** Returns null if the gate admits a task now. */
  public @Nullable Block block() {
    if (isPaused) {
      return Block.PAUSED;
    }
    if (admitted >= most) {
      return Block.FULL;
    }
    if (unstarted >= burst) {
      return Block.UNSTARTED;
    }
    return openAt.isAfter(now) ? Block.CLOSED : null;
  }

  /** At least as many as it admits now. */
  int room() {
    return block() != null ? 0 : Math.min(most - admitted, burst - unstarted);
  }

  void admit() {
    hold(false);
    openAt = openAt.plusNanos(interval);
    isChanged |= interval > 0;
  }

  /** Admits nothing before a time. */
  public void close(Instant until) {
    notBefore(until);
    isChanged = true;
  }

  /** The bucket to store; null if the stored one is still right. */
  public @Nullable Bucket changed() {
    return isChanged || unstarted != stored.unstarted ? new Bucket(openAt, unstarted) : null;
  }

  /** From when on the bucket is full, unless more tasks are admitted. */
  public Instant fullAt() {
    return openAt.plus(refill(burst));
  }
}
