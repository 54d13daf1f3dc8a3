package dev.warren.engine.flow;

import org.jspecify.annotations.Nullable;

/**
 * What a limit, or one of its keys, has learned from the refusals of its partner. Pure functions;
 * times are in seconds. The store keeps this record as JSON.
 *
 * <ol>
 *   <li><b>I1</b> It cuts once for each round of refusals, to just below the load that was refused.
 *   <li><b>I2</b> It reopens with one probe. Each call that gets through allows several more
 *       unconfirmed calls, as in TCP's slow start. A call has got through when it has ended, or has
 *       run for longer than a refusal takes.
 *   <li><b>I3</b> A refused probe teaches nothing about the level, and the refusal with which an
 *       outage has begun teaches little. The pauses between probes grow.
 *   <li><b>I4</b> It climbs only while it binds: slowly up to the level of the last refusal, and
 *       then ever faster.
 *   <li><b>I5</b> A probe that is lost teaches nothing. The limit reopens with the probe's next
 *       run, or with another task, and the time until then counts as time without tasks.
 * </ol>
 *
 * @param level where the partner has refused, without a pending refusal
 * @param climb the starts since it has reopened; with a pending refusal, those that led to it
 * @param earlier the level before the last lesson
 */
public record AdaptiveLimit(Level level, Refusal refusal, Climb climb, Level earlier) {

  /** The lowest share of the refused level at which a climb begins. */
  private static final double CUT = 0.95;

  /** The less a closing costs, the shorter is the plateau, and the less margin is worth keeping. */
  private static final double CUT_PER_PLATEAU_SECOND = 0.001;

  /** A load above this share of the last one counts as no lower. */
  private static final double SAME_LOAD = 0.95;

  /** Refusals at loads that differ by at most this share confirm a hidden number at a time. */
  private static final double CONFIRMING_LOAD = 0.01;

  /** Under a quota, the pace should bind and the permits should not. */
  private static final double SPARE_PERMITS = 1.3;

  /** Under a hidden number at a time, it is the other way round. */
  private static final double SPARE_RATE = 1.5;

  /** Once that number is confirmed, a pace only delays the refill after each closing. */
  private static final double CONFIRMED_SPARE_RATE = 10;

  /** A few starts say little about a rate, so one refusal leaves at least this share of it. */
  private static final double MAX_RATE_CUT = 0.6;

  /** A closing costs throughput. The climb to the next one takes this many times as long. */
  private static final double PLATEAU_PER_LOSS = 24;

  private static final double MIN_PLATEAU = 3;
  private static final double MAX_PLATEAU = 300;
  private static final int MIN_STARTS_PER_PLATEAU = 16;

  /** Beyond its level, a limit first doubles within a third of its plateau. */
  private static final double GROWTH = 3;

  /** A busy engine hears of a refusal late, and a limit must not run far ahead meanwhile. */
  private static final double MIN_DOUBLING_TIME = 1.5;

  /** The progress at which the level has grown 65,000-fold. */
  private static final double RECOVERED = 1 + 4 / GROWTH;

  /** The first refusal has queued behind a whole ceiling of starts, so its lag is not typical. */
  private static final double MAX_FIRST_LAG = 0.1;

  /** Running calls drain while a limit reopens, so that takes few rounds. The level bounds it. */
  private static final int WINDOW_PER_CONFIRMED = 7;

  /** Pauses that grow with the root of an outage give the least delay for a number of probes. */
  private static final double PAUSE_PER_ROOT_OF_OUTAGE = 0.33;

  private static final double MAX_PROBE_PAUSE = 60;

  /** A partner that refuses every probe for so long is away, and not just full. */
  private static final double MIN_OUTAGE = 20;

  /**
   * The partner may not count costs at all, so one costly task must not stop the limit for hours.
   */
  private static final double MAX_INTERVAL = 300;

  /** Rounds are not exactly on time, so the pace may catch up by this much. */
  private static final double PACE_SLACK = 0.05;

  /**
   * Tasks at a time, and cost per second. Each is infinite while it is unknown.
   *
   * @param load of the refusal that it was learned from
   */
  public record Level(double permits, double rate, int load) {
    static final Level UNKNOWN = new Level(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, 0);

    Level atLeast(Level other) {
      return new Level(Math.max(permits, other.permits), Math.max(rate, other.rate), load);
    }

    Level times(double factor) {
      return new Level(permits * factor, rate * factor, load);
    }
  }

  /**
   * The first refusal of the last round.
   *
   * @param load the tasks that held a permit, without the later refusals of the round
   * @param lag from the task's admission to its refusal
   * @param pause for how long it has closed the limit
   * @param since when the last call got through, not counting time without tasks
   * @param pending whether no task has started since
   */
  public record Refusal(
      double at, int load, double lag, double pause, double since, boolean pending) {

    Refusal with(int newLoad, boolean isPending) {
      return new Refusal(at, newLoad, lag, pause, since, isPending);
    }

    boolean isOfProbe() {
      return since < at;
    }

    boolean isOfOutage() {
      return at - since > MIN_OUTAGE;
    }
  }

  /**
   * The starts since a reopening.
   *
   * @param closedFor how long nothing had got through before
   * @param plateau how long it takes to reach the level again
   * @param progress the time for which the limit has bound, in plateaus
   * @param last when it last bound
   * @param next when the pace allows the next start
   */
  public record Climb(
      double since,
      double closedFor,
      double plateau,
      long starts,
      double cost,
      double progress,
      double last,
      double next) {
    static final Climb NONE = new Climb(0, 0, MIN_PLATEAU, 0, 0, 0, 0, 0);
  }

  /**
   * Applies a refusal.
   *
   * @param before null if nothing is learned
   * @param load the tasks that held a permit, including this one
   * @param wait what the task has asked for
   */
  static AdaptiveLimit refused(
      @Nullable AdaptiveLimit before, double now, double admittedAt, int load, double wait) {
    if (before == null) {
      double lag = Math.min(now - admittedAt, MAX_FIRST_LAG);
      return new AdaptiveLimit(
          Level.UNKNOWN, new Refusal(now, load, lag, wait, now, true), Climb.NONE, Level.UNKNOWN);
    }
    Refusal last = before.refusal;
    boolean isProbe = before.isProbe(admittedAt);
    if (before.isOfLastRound(admittedAt)) { // I1
      return isProbe ? before.withOneLess().withRefusedProbe() : before.withOneLess();
    }
    double idle = Math.max(0, before.climb.since - last.at - last.pause);
    double since = isProbe ? last.since + idle : now; // I3
    double backOff = Math.sqrt(Math.max(0, now - since)) * PAUSE_PER_ROOT_OF_OUTAGE;
    double pause = Math.max(wait, Math.min(MAX_PROBE_PAUSE, backOff));
    double lag = Math.max(now - admittedAt, (now - admittedAt + last.lag) / 2);
    return new AdaptiveLimit(
        before.level,
        new Refusal(now, load, lag, pause, since, true),
        before.climb,
        before.earlier);
  }

  /**
   * Returns whether a task was the first since the reopening. Others may have followed it, if its
   * refusal took unusually long.
   */
  boolean isProbe(double admittedAt) {
    return admittedAt == climb.since;
  }

  /** Returns whether a task is the probe, and no other has followed it. */
  boolean isLoneProbe(double admittedAt) {
    return !refusal.pending && climb.starts == 1 && isProbe(admittedAt);
  }

  /** Moves the reopening to a later time (I5). */
  AdaptiveLimit reopenedAt(double at) {
    double next = climb.next + (at - climb.since);
    return with(
        new Climb(
            at,
            climb.closedFor,
            climb.plateau,
            climb.starts,
            climb.cost,
            climb.progress,
            at,
            next));
  }

  /** Takes the start of the lone probe back, so that the next task is the probe (I5). */
  AdaptiveLimit withoutProbe() {
    double since = climb.since;
    return with(
        new Climb(since, climb.closedFor, climb.plateau, 0, 0, climb.progress, since, since));
  }

  private AdaptiveLimit with(Climb other) {
    return new AdaptiveLimit(level, refusal, other, earlier);
  }

  /** Notes that the pending refusal has only overtaken that of the probe (I3). */
  private AdaptiveLimit withRefusedProbe() {
    double since = refusal.isOfProbe() ? refusal.since : climb.since - climb.closedFor;
    Refusal ofProbe =
        new Refusal(refusal.at, refusal.load, refusal.lag, refusal.pause, since, true);
    return new AdaptiveLimit(level, ofProbe, climb, earlier);
  }

  /** Returns whether a task was admitted before the last refusal was known. */
  boolean isOfLastRound(double admittedAt) {
    return refusal.pending || admittedAt < climb.since;
  }

  /** Takes a task out of the refused load, because the partner has not had it or has refused it. */
  AdaptiveLimit withOneLess() {
    int load = Math.max(1, refusal.load - 1);
    boolean isLearned = !refusal.pending && !refusal.isOfProbe() && load > 1;
    return new AdaptiveLimit(
        isLearned ? new Level(level.permits * load / refusal.load, level.rate, load) : level,
        refusal.with(load, refusal.pending),
        climb,
        earlier);
  }

  /**
   * Applies a start. Returns null once the limit is back at its ceiling.
   *
   * @param held the tasks that hold a permit, without this one
   * @param isAtCeiling whether the configured numbers bind
   */
  @Nullable AdaptiveLimit started(double now, int cost, int held, boolean isAtCeiling) {
    if (refusal.pending) {
      return reopened(now, held).started(now, cost, held, isAtCeiling);
    }
    if (climb.starts == 0 && climb.since < now) {
      return reopenedAt(now).started(now, cost, held, isAtCeiling);
    }
    double interval = Math.min(cost / rate(), MAX_INTERVAL);
    boolean isPaced = interval > 0 && now < climb.next + PACE_SLACK + interval / 2;
    boolean binds = isAtCeiling || isPaced || held + 1 >= CUT * permits(); // I4
    double doublingsPerPlateau = 2 * GROWTH * GROWTH * (climb.progress - 1);
    double plateau = Math.max(climb.plateau, MIN_DOUBLING_TIME * doublingsPerPlateau);
    double step = Math.min((now - climb.last) / plateau, 1.0 / MIN_STARTS_PER_PLATEAU);
    Climb next =
        new Climb(
            climb.since,
            climb.closedFor,
            climb.plateau,
            climb.starts + 1,
            climb.cost + cost,
            climb.progress + (binds ? Math.max(0, step) : 0),
            binds ? now : climb.last,
            Math.max(climb.next, now - PACE_SLACK) + interval);
    return next.progress >= RECOVERED ? null : new AdaptiveLimit(level, refusal, next, earlier);
  }

  /** Slow calls run on through a closing, so it costs little and the limit may try again soon. */
  private AdaptiveLimit reopened(double now, int held) {
    double drained = Math.max(0, 1 - held / Math.max(1.0, refusal.load - 1));
    double loss = refusal.isOfProbe() ? 0 : refusal.pause * drained;
    double plateau =
        Math.clamp(Math.max(PLATEAU_PER_LOSS * loss, 8 * refusal.lag), MIN_PLATEAU, MAX_PLATEAU);
    double progress = refusal.isOfOutage() ? 1 : 0; // an outage outdates the level
    Level before = refusal.isOfProbe() ? earlier : level;
    return new AdaptiveLimit(
        learned(),
        refusal.with(refusal.load, false),
        new Climb(now, now - refusal.since, plateau, 0, 0, progress, now, now),
        before);
  }

  /**
   * Returns the level after the pending refusal. A hidden number at a time refuses at the same load
   * each time. A refusal at a lower load, or of a task that ran alone, points to a quota.
   */
  private Level learned() {
    if (refusal.isOfProbe()) {
      return refusal.isOfOutage() ? level.atLeast(earlier.times(MAX_RATE_CUT)) : level; // I3
    }
    Level reached = level.times(factor(Math.max(1, climb.progress)));
    int load = refusal.load;
    if (climb.starts == 0) {
      return load > 1 ? new Level(load, level.rate, load) : level;
    }
    double open = Math.max(PACE_SLACK, refusal.at - climb.since);
    double seen = climb.cost / open * factor(Math.max(1, climb.progress));
    if (load > 1 && Math.abs(load - level.load) <= CONFIRMING_LOAD * level.load) {
      return new Level(load, Math.min(2 * reached.rate, CONFIRMED_SPARE_RATE * seen), load);
    }
    if (load > 1 && load > SAME_LOAD * level.load) {
      // Even this pace keeps permits that are freed together from starting together.
      return new Level(load, Math.min(reached.rate, SPARE_RATE * seen), load);
    }
    double permits = load > 1 ? Math.min(reached.permits, SPARE_PERMITS * load) : reached.permits;
    // A quota may or may not have saved up while the limit was closed, so take the middle.
    double middle = seen * Math.sqrt(open / (open + climb.closedFor));
    double rate = Math.max(middle, Math.min(seen, reached.rate * MAX_RATE_CUT));
    return new Level(permits, Math.min(reached.rate * CUT, rate), load);
  }

  private double factor(double progress) {
    double margin = Math.min(1 - CUT, CUT_PER_PLATEAU_SECOND * climb.plateau);
    return progress < 1
        ? 1 - margin * Math.pow(1 - progress, 3)
        : Math.pow(2, Math.pow(GROWTH * (progress - 1), 2));
  }

  private Level present() {
    return refusal.pending ? learned().times(CUT) : level.times(factor(climb.progress));
  }

  /** Returns how many tasks may hold a permit; {@link Integer#MAX_VALUE} for any number. */
  int permits() {
    return (int) Math.max(1, present().permits);
  }

  /** Returns the cost that may start per second; infinite for any. */
  double rate() {
    return present().rate;
  }

  /** Returns when the pause has ended, and the pace allows a start. */
  double nextStart() {
    return refusal.pending ? refusal.at + refusal.pause : climb.next;
  }

  /** Returns after how long a running task has got through (I2). */
  double confirmedAfter() {
    return 2 * refusal.lag + PACE_SLACK;
  }

  /** Returns how many more tasks may start beside those that have not got through yet (I2). */
  long window(int unconfirmed) {
    long confirmed = refusal.pending ? 0 : Math.max(0, climb.starts - unconfirmed);
    return 1 + WINDOW_PER_CONFIRMED * confirmed - unconfirmed;
  }

  /** Returns whether no call is known to have got through since the last refusal. */
  boolean isProbing(int unconfirmed) {
    return refusal.pending || climb.starts <= unconfirmed;
  }
}
