package dev.warren.engine.flow;

import dev.warren.schedule.RateText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a limit, or of one of its keys, during one round of the admission. Not thread-safe.
 *
 * <p>The rate is a token bucket, kept as the time of the next token. A task takes as many tokens as
 * it costs. A task that is admitted and has not started keeps its place in the bucket. So the
 * bucket does not fill behind tasks that wait for their workers, and no more than the burst start
 * when these return. Unless the user has set a burst, {@link RateWindows} also keep each window
 * within the rate. After a refusal, an {@link AdaptiveLimit} holds the gate below its numbers.
 */
public final class Gate {

  private static final double NANOS = 1e9;
  private static final double MICROS = 1e6;
  private static final MathContext SHOWN_DIGITS = new MathContext(4);
  private static final Duration LONGEST_REFILL = Duration.ofDays(3660);

  /** A change of the limit wakes the lanes earlier. */
  private static final Duration WHILE_PAUSED = Duration.ofDays(1);

  /** Long enough for a nightly batch to begin with what the last one has learned. */
  private static final Duration REMEMBERED_FOR = Duration.ofDays(2);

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
   * @param unstarted the cost of the admitted tasks that have not started
   * @param adaptive null while the gate is at its ceiling
   * @param starts null unless the gate has had a rate without a burst
   */
  record Bucket(
      Instant openAt,
      int unstarted,
      @Nullable AdaptiveLimit adaptive,
      RateWindows.@Nullable Log starts) {
    static final Bucket FULL = new Bucket(Instant.EPOCH, 0, null, null);
  }

  /**
   * What a gate allows now, which is at most its ceiling.
   *
   * @param concurrent null for any number
   * @param perSecond null for any rate
   * @param refusedAt the last refusal; null at the ceiling
   * @param closedSince since when no task has got through; null if one has since that refusal
   */
  public record Value(
      @Nullable Integer concurrent,
      @Nullable Double perSecond,
      @Nullable Instant refusedAt,
      @Nullable Instant closedSince) {}

  /** Why a gate admits no task. */
  public enum Block {
    /** Its concurrency or its rate is 0. */
    PAUSED,
    /** As many tasks are admitted as it allows. */
    FULL,
    /** As many tasks as its rate allows at once are admitted, and have not started. */
    UNSTARTED,
    /** Its next token is not due, or a task has closed it. */
    CLOSED,
    /** It reopens, and waits for its latest tasks to get through. */
    PROBING
  }

  private final Id id;
  private final int ceiling;
  private final int burst;
  private final double perSecond;
  private final long interval; // nanoseconds between two tokens; 0 without a rate
  private final Instant now;
  private final Bucket stored;
  private final @Nullable RateWindows windows;
  private @Nullable AdaptiveLimit adaptive;
  private Instant openAt;
  private int admitted;
  private int ended;
  private int unstarted;
  private int unconfirmed;
  private @Nullable Instant nextConfirmation;
  private int needed = 1; // the cost of the task that is next
  private boolean isChanged;

  Gate(Id id, Limit.Rule rule, Bucket stored, Instant now) {
    this.id = id;
    this.perSecond = rule.perSecond();
    this.ceiling = Objects.requireNonNullElse(rule.concurrent(), Integer.MAX_VALUE);
    this.burst = rule.burstInEffect();
    this.interval = perSecond == 0 ? 0 : (long) (NANOS / perSecond);
    this.now = now;
    this.stored = stored;
    this.openAt = stored.openAt;
    this.adaptive = stored.adaptive;
    RateText strict = rule.rateWithoutBurst();
    this.windows =
        strict == null
            ? null
            : new RateWindows(
                strict, Objects.requireNonNullElse(stored.starts, RateWindows.Log.EMPTY), now);
    keepPlaces(stored.unstarted);
  }

  /** Logs the starts since the last round. Call it once, after {@link #hold} for all tasks. */
  void countStarts() {
    if (windows != null && unstarted < stored.unstarted) {
      windows.started(stored.unstarted - unstarted);
      isChanged = true;
    }
  }

  private void keepPlaces(int places) {
    if (interval > 0) {
      openAt = latest(openAt, now.minus(refill(burst - places - 1L)));
    }
  }

  private Duration refill(long tokens) {
    Duration time = Duration.ofNanos(interval).multipliedBy(tokens);
    return time.abs().compareTo(LONGEST_REFILL) > 0
        ? LONGEST_REFILL.multipliedBy(Long.signum(tokens))
        : time;
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static double seconds(Instant time) {
    return time.getEpochSecond() + time.getNano() / NANOS;
  }

  private static Instant instant(double seconds) {
    return Instant.EPOCH.plus(Math.round(seconds * MICROS), ChronoUnit.MICROS);
  }

  public Id id() {
    return id;
  }

  public int admitted() {
    return admitted;
  }

  /** Returns when the rate, the learned pace and any closing allow the next task. */
  public Instant openAt() {
    return adaptive == null ? rateOpenAt() : latest(rateOpenAt(), instant(adaptive.nextStart()));
  }

  private Instant rateOpenAt() {
    Instant tokens = needed == 1 ? openAt : openAt.plus(refill(neededTokens() - 1L));
    return windows == null ? tokens : latest(tokens, windows.openAt(unstarted, needed));
  }

  private int neededTokens() {
    return Math.min(needed, burst);
  }

  public Value value() {
    double rate = adaptive == null ? perSecond : Math.min(perSecond, adaptive.rate());
    boolean isProbing = adaptive != null && adaptive.isProbing(unconfirmed);
    int permits = isProbing ? Math.min(1, ceiling) : permits();
    return new Value(
        permits == Integer.MAX_VALUE ? null : permits,
        Double.isInfinite(rate) ? null : new BigDecimal(rate, SHOWN_DIGITS).doubleValue(),
        adaptive == null ? null : instant(adaptive.refusal().at()),
        adaptive != null && isProbing ? instant(adaptive.refusal().since()) : null);
  }

  private int permits() {
    return adaptive == null ? ceiling : Math.min(ceiling, adaptive.permits());
  }

  /**
   * Until when the lanes behind this gate need not be read; null if the end of a task may open it.
   */
  @Nullable Instant restsUntil() {
    Block block = block();
    return block == Block.PAUSED ? now.plus(WHILE_PAUSED) : block == Block.CLOSED ? openAt() : null;
  }

  /** Returns when time alone may open this gate; null if it is open, or waits for a task. */
  @Nullable Instant opensAt() {
    Block block = block();
    return block == Block.CLOSED ? openAt() : block == Block.PROBING ? nextConfirmation : null;
  }

  /** Counts a task that an earlier round has admitted. */
  void hold(int cost, boolean hasStarted, Instant admittedAt) {
    admitted++;
    if (!hasStarted && interval > 0) {
      unstarted = (int) Math.min(Integer.MAX_VALUE, (long) unstarted + cost);
    }
    if (adaptive != null) {
      Instant confirmed = instant(seconds(admittedAt) + adaptive.confirmedAfter());
      if (!hasStarted || confirmed.isAfter(now)) {
        unconfirmed++;
      }
      if (confirmed.isAfter(now)
          && (nextConfirmation == null || confirmed.isBefore(nextConfirmation))) {
        nextConfirmation = confirmed;
      }
    }
  }

  /** Returns whether a task is this gate's probe, and no other has followed it. */
  boolean isLoneProbe(Instant admittedAt) {
    return adaptive != null && adaptive.isLoneProbe(seconds(admittedAt));
  }

  /** Returns whether a time is longer than a refusal takes. */
  boolean outlastsRefusal(Duration time) {
    return adaptive != null && time.toMillis() / 1e3 > adaptive.confirmedAfter();
  }

  /** Dates the lone probe anew, because its run has begun long after its admission. */
  void moveProbe(Instant startedAt) {
    adaptive = Objects.requireNonNull(adaptive).reopenedAt(seconds(startedAt));
    isChanged = true;
  }

  /** Forgets the lone probe, which has ended without an answer of the partner. */
  void forgetProbe() {
    adaptive = Objects.requireNonNull(adaptive).withoutProbe();
    isChanged = true;
  }

  /** Lets no task follow the lone probe in this round, however long ago it has started. */
  void doubtProbe() {
    unconfirmed = Math.max(1, unconfirmed);
  }

  /** Counts a task whose permit this round frees. */
  void release() {
    ended++;
  }

  /** Counts the freed permits as taken, as they will be once the next round has run. */
  void refillPermits() {
    admitted += ended;
    ended = 0;
  }

  /** Returns whether the start of a task may open this gate. */
  boolean awaitsStarts() {
    return unstarted > 0 || block() == Block.PROBING;
  }

  /** Returns null if the gate admits a task now. */
  public @Nullable Block block() {
    if (ceiling == 0 || perSecond == 0) {
      return Block.PAUSED;
    }
    if (admitted >= permits()) {
      return Block.FULL;
    }
    if (unstarted > burst - neededTokens()
        || (windows != null && windows.awaitsStarts(unstarted, needed))) {
      return Block.UNSTARTED;
    }
    if (openAt().isAfter(now)) {
      return Block.CLOSED;
    }
    return adaptive != null && adaptive.window(unconfirmed) <= 0 ? Block.PROBING : null;
  }

  /** At least as many as it admits now. */
  int room() {
    return block() != null ? 0 : Math.min(permits() - admitted, burst - unstarted);
  }

  boolean countsCost() {
    return interval > 0 || adaptive != null;
  }

  /**
   * Returns whether an open gate has the tokens for a cost. If not, it stays blocked for this
   * round, so that cheaper tasks cannot starve this one. A cost above the burst needs a full
   * bucket, and leaves a debt.
   */
  boolean reserve(int cost) {
    needed = interval > 0 ? cost : 1;
    if (block() != null) {
      return false;
    }
    needed = 1;
    return true;
  }

  void admit(int cost) {
    openAt = openAt.plus(refill(cost));
    isChanged |= countsCost();
    if (adaptive != null) {
      boolean isAtCeiling =
          admitted + 1 >= ceiling
              || openAt.isAfter(now)
              || (windows != null && windows.openAt((long) unstarted + cost, 1).isAfter(now));
      adaptive = adaptive.started(seconds(now), cost, admitted, isAtCeiling);
    }
    hold(cost, false, now);
  }

  /**
   * Admits nothing for a time, and learns from the refusal of a task that has asked for that.
   *
   * @param isOftenRefused such a task says nothing about the level, unless it is the probe
   */
  void close(Duration wait, Instant admittedAt, boolean isOftenRefused) {
    openAt = latest(openAt, now.plus(wait));
    if (!isOftenRefused
        || (adaptive != null
            && (adaptive.climb().starts() <= 1 || adaptive.isProbe(seconds(admittedAt))))) {
      adaptive =
          AdaptiveLimit.refused(
              adaptive, seconds(now), seconds(admittedAt), admitted + ended, wait.toMillis() / 1e3);
    }
    isChanged = true;
  }

  /** Notes that a worker has not begun a task. Returns whether a closing may be the reason. */
  boolean withdraw(Instant admittedAt) {
    if (adaptive == null || !adaptive.isOfLastRound(seconds(admittedAt))) {
      return false;
    }
    adaptive = adaptive.withOneLess();
    isChanged = true;
    return true;
  }

  /** The bucket to store; null if the stored one is still right. */
  @Nullable Bucket changed() {
    return isChanged || unstarted != stored.unstarted
        ? new Bucket(openAt, unstarted, adaptive, windows == null ? stored.starts : windows.log())
        : null;
  }

  /** Returns whether this round has changed what the gate has learned, enough to chart it. */
  boolean hasNewValue(int stepSeconds) {
    AdaptiveLimit before = stored.adaptive;
    if (before == null || adaptive == null) {
      return before != null || adaptive != null;
    }
    return !before.refusal().equals(adaptive.refusal())
        || (before.climb().starts() == 1 && adaptive.climb().starts() > 1)
        || (long) before.climb().last() / stepSeconds
            != (long) adaptive.climb().last() / stepSeconds;
  }

  /** From when on the row can go, unless more tasks are admitted. */
  public Instant fullAt() {
    Instant refilled = openAt.plus(refill(burst));
    Instant full = windows == null ? refilled : latest(refilled, windows.emptyAt());
    return adaptive == null ? full : latest(full, now).plus(REMEMBERED_FOR);
  }
}
