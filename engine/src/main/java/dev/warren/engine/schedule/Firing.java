package dev.warren.engine.schedule;

import dev.warren.engine.schedule.SchedulePolicy.CatchUp;
import dev.warren.engine.schedule.SchedulePolicy.Overlap;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.Outcome;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.Ticks.Due;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of the ticks of a schedule that are due. Pure: reads no clock and no
 * database.
 *
 * <ol>
 *   <li><b>I1</b> Each due tick gets exactly one outcome, and {@link Progress#nextTick} moves
 *       behind it.
 *   <li><b>I2</b> A tick that is handled within {@link #ON_TIME} of its fire time is on time, and
 *       meets {@link Overlap}. An earlier tick is missed, and {@link CatchUp} decides first.
 *   <li><b>I3</b> With {@link CatchUp#ALL}, no tick is skipped because of catching up: the ticks
 *       wait, and so do those that come while others still wait.
 * </ol>
 */
final class Firing {

  static final Duration ON_TIME = Duration.ofSeconds(30);
  static final int MOST_CAUGHT_UP = 1000;

  private final Ticks ticks;
  private final SchedulePolicy policy;
  private final Progress before;
  private final Instant now;
  private final Deque<Instant> buffer;
  private boolean isRunning;
  private boolean isCatchingUp;

  private final List<ScheduleRun> runs = new ArrayList<>();
  private final List<Instant> unbuffered = new ArrayList<>();
  private @Nullable Instant lastTick;
  private int fired;
  private boolean cancelsRunning;

  /**
   * What is known of a schedule's tasks.
   *
   * @param isRunning whether one of them is unfinished
   * @param buffered the ticks that wait, oldest first
   */
  record Situation(boolean isRunning, Collection<Instant> buffered) {}

  /**
   * What a pass does with a schedule.
   *
   * @param runs the outcomes, oldest first; each FIRED one needs a task
   * @param unbuffered ticks that waited, and do not any more
   * @param progress how far the schedule is then
   * @param cancelsRunning whether its unfinished tasks are cancelled
   */
  record Decision(
      List<ScheduleRun> runs, List<Instant> unbuffered, Progress progress, boolean cancelsRunning) {

    /** Changes no tick. */
    static Decision none(Progress progress) {
      return new Decision(List.of(), List.of(), progress, false);
    }
  }

  private Firing(
      Ticks ticks, SchedulePolicy policy, Progress before, Situation situation, Instant now) {
    this.ticks = ticks;
    this.policy = policy;
    this.before = before;
    this.now = now;
    this.buffer = new ArrayDeque<>(situation.buffered());
    this.isRunning = situation.isRunning();
    this.isCatchingUp = buffer.size() > policy.overlap().buffer();
    this.lastTick = before.lastTick();
    this.fired = before.fired();
  }

  static Decision decide(
      Ticks ticks, SchedulePolicy policy, Progress before, Situation situation, Instant now) {
    Firing firing = new Firing(ticks, policy, before, situation, now);
    firing.fireBuffered();
    Due due = ticks.due(before.nextTick(), now);
    firing.handle(due);
    return firing.decision(due.next(), firing.buffer.size());
  }

  /** What a resumed schedule does with the ticks of its pause: none of them fires. */
  static Decision skipPause(Ticks ticks, SchedulePolicy policy, Progress before, Instant now) {
    Firing firing = new Firing(ticks, policy, before, new Situation(true, List.of()), now);
    Due due = ticks.due(before.nextTick(), now);
    firing.missUnlisted(due, "paused");
    due.ticks().forEach(tick -> firing.add(tick, Outcome.MISSED, "paused"));
    return firing.decision(due.next(), before.buffered());
  }

  private void fireBuffered() {
    while (!buffer.isEmpty() && (!isRunning || policy.overlap() == Overlap.ALLOW)) {
      Instant tick = buffer.remove();
      unbuffered.add(tick);
      fire(tick);
    }
  }

  private void handle(Due due) {
    missUnlisted(due, "limit");
    int onTime = firstAfter(due.ticks(), reference().minus(ON_TIME));
    int inWindow = Math.min(onTime, firstAfter(due.ticks(), now.minus(policy.catchUpWindow())));
    int caughtUp = firstCaughtUp(inWindow, onTime, due.ticks().size());
    isCatchingUp |= caughtUp < onTime || isOwed(due.ticks());
    for (int i = 0; i < due.ticks().size() && isBelowLimit(buffer.size()); i++) {
      Instant tick = due.ticks().get(i);
      if (i >= caughtUp) {
        meet(tick, i == due.ticks().size() - 1);
      } else {
        add(tick, Outcome.MISSED, missedBecause(i < inWindow));
      }
    }
  }

  /** Whether ticks that are on time have piled up all the same, in a pause or a short outage. */
  private boolean isOwed(List<Instant> due) {
    return !due.isEmpty()
        && (due.get(0).isBefore(before.activeSince()) || (due.size() > 1 && !isRunning));
  }

  /** While the store is full, ticks wait, and do not become late. */
  private Instant reference() {
    return before.heldSince() == null ? now : before.heldSince();
  }

  private void missUnlisted(Due due, String reason) {
    if (due.unlisted() != null) {
      Instant until = now.minus(Ticks.LAST_DUE);
      runs.add(
          new ScheduleRun(
              due.unlisted(), Kind.TICK, now, Outcome.MISSED, reason, null, null, until));
    }
  }

  /** The index of the first tick that fires at a timestamp or later. */
  private int firstAfter(List<Instant> due, Instant timestamp) {
    int index = 0;
    while (index < due.size() && ticks.fireTime(due.get(index)).isBefore(timestamp)) {
      index++;
    }
    return index;
  }

  /** The index of the first tick that is not dropped as missed. */
  private int firstCaughtUp(int inWindow, int onTime, int size) {
    return switch (policy.catchUp()) {
      case NONE -> onTime;
      case LAST -> onTime < size || inWindow == onTime ? onTime : onTime - 1;
      case ALL -> Math.max(inWindow, onTime - MOST_CAUGHT_UP);
    };
  }

  private String missedBecause(boolean isOutsideOfWindow) {
    if (policy.catchUp() == CatchUp.NONE) {
      return "late";
    }
    return isOutsideOfWindow ? "window" : policy.catchUp() == CatchUp.ALL ? "limit" : "late";
  }

  private void meet(Instant tick, boolean isNewest) {
    Overlap overlap = policy.overlap();
    if (overlap == Overlap.CANCEL_RUNNING) {
      if (isNewest) {
        replaceRunning(tick);
      } else {
        add(tick, Outcome.SKIPPED, "overlap");
      }
    } else if (!isRunning || overlap == Overlap.ALLOW) {
      fire(tick);
    } else if (buffer.size() < room()) {
      buffer(tick);
    } else {
      add(tick, Outcome.SKIPPED, room() == 0 ? "overlap" : "buffer-full");
    }
  }

  /** How many ticks may wait. */
  private int room() {
    return isCatchingUp && policy.catchUp() == CatchUp.ALL
        ? 2 * MOST_CAUGHT_UP
        : policy.overlap().buffer();
  }

  private void replaceRunning(Instant tick) {
    if (!isRunning) {
      fire(tick);
      return;
    }
    for (Instant older : buffer) {
      unbuffered.add(older);
      add(older, Outcome.SKIPPED, "overlap");
    }
    buffer.clear();
    buffer(tick);
    cancelsRunning = true;
  }

  private void buffer(Instant tick) {
    buffer.add(tick);
    runs.add(ScheduleRun.without(tick, now, Outcome.BUFFERED, null));
  }

  private void fire(Instant tick) {
    runs.add(ScheduleRun.of(tick, Kind.TICK, now, Outcome.FIRED, ticks.taskId(tick)));
    isRunning = true;
    lastTick = tick;
    fired++;
  }

  /** Adds a tick that does not fire, to the run before if that has the same reason. */
  private void add(Instant tick, Outcome outcome, String reason) {
    ScheduleRun last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
    if (last != null
        && last.outcome() == outcome
        && reason.equals(last.reason())
        && last.count() != null) {
      runs.set(
          runs.size() - 1,
          new ScheduleRun(
              last.tick(), Kind.TICK, now, outcome, reason, null, last.count() + 1, tick));
    } else {
      runs.add(ScheduleRun.without(tick, now, outcome, reason));
    }
  }

  private boolean isBelowLimit(int buffered) {
    return policy.limit() == null || fired + buffered < policy.limit();
  }

  private Decision decision(@Nullable Instant next, int buffered) {
    Instant nextTick = isBelowLimit(buffered) ? next : null;
    Progress progress =
        new Progress(
            nextTick,
            nextTick == null ? null : ticks.fireTime(nextTick),
            lastTick,
            fired,
            buffered,
            before.activeSince(),
            null);
    return new Decision(runs, unbuffered, progress, cancelsRunning);
  }
}
