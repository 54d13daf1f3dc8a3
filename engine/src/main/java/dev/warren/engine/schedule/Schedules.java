package dev.warren.engine.schedule;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.schedule.ScheduleStore.LockedSchedule;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.StoredSchedule.Declaration;
import dev.warren.engine.schedule.StoredSchedule.Definition;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Revision;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.time.Deadline;
import dev.warren.wire.Precondition;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.StrictJson;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Creates, changes and deletes schedules. Thread-safe; blocks for the database. Methods that need
 * an existing schedule throw {@code schedule-not-found} without one.
 */
public final class Schedules {

  static final int MOST = 1_000_000;

  private static final Duration COUNT_HOLDS = Duration.ofSeconds(10);

  private final ScheduleStore store;
  private final ScheduleReader reader;
  private final Clock clock;
  private Deadline counted = Deadline.in(Duration.ZERO); // guarded by this, as is the next
  private int count;

  public Schedules(ScheduleStore store, ScheduleReader reader, Clock clock) {
    this.store = store;
    this.reader = reader;
    this.clock = clock;
  }

  /**
   * A schedule that was put.
   *
   * @param isNew whether it did not exist before
   */
  public record Put(StoredSchedule schedule, boolean isNew) {}

  private Instant now() {
    return DatabaseTime.micros(clock.instant());
  }

  public StoredSchedule find(String id) {
    return store.find(id).orElseThrow(() -> unknown(id));
  }

  /**
   * Creates or replaces a schedule. If nothing changes, its revision stays.
   *
   * @throws RefusalException {@code invalid-schedule}, {@code never-fires}, {@code
   *     precondition-failed} or {@code managed-by-code}
   */
  public Put put(String id, JsonNode body, Precondition expected, boolean isFromJava) {
    Instant now = now();
    ScheduleDefinition given = reader.read(id, body, now);
    Put[] put = new Put[1];
    store.change(
        id,
        locked -> {
          StoredSchedule before = locked == null ? null : locked.schedule();
          expected.require("schedule", before == null ? null : before.entityTag());
          if (before != null && before.declaration() != null && before.declaration().isBinding()) {
            throw new RefusalException(
                Refusal.MANAGED_BY_CODE,
                "the code of workers declares this schedule with override = true; change it there");
          }
          ScheduleDefinition schedule =
              given.fromJavaIf(isFromJava || (before != null && keepsJavaArguments(before, given)));
          StoredSchedule after =
              before == null ? created(schedule, null, now) : replaced(before, schedule, now);
          put[0] = new Put(after, before == null);
          return after.equals(before) ? null : ScheduleChange.to(after);
        });
    return put[0];
  }

  /** An operator who changes only the times leaves the arguments those of a Java program. */
  private static boolean keepsJavaArguments(StoredSchedule before, ScheduleDefinition next) {
    JsonNode old = json(before.definition().json());
    return before.definition().isFromJava()
        && Stream.of("args", "kwargs")
            .allMatch(name -> old.path(name).equals(next.fields().path(name)));
  }

  /** Counting reads all schedules, so it does not happen for each new one. */
  private synchronized boolean isFull() {
    if (counted.hasPassed() || count >= MOST) {
      count = store.count();
      counted = Deadline.in(COUNT_HOLDS);
    }
    return count++ >= MOST;
  }

  /** A new schedule. */
  StoredSchedule created(
      ScheduleDefinition schedule, @Nullable Declaration declaration, Instant now) {
    if (isFull()) {
      throw new NotAcceptedException(
          Reason.STORE_FULL, "there are %d schedules, which is the limit".formatted(MOST));
    }
    Progress none = new Progress(null, null, null, 0, 0, now, null);
    Progress progress = none.after(now, schedule);
    return new StoredSchedule(
        schedule.id(),
        definition(schedule),
        progress.status(),
        null,
        progress,
        declaration,
        new Revision(now.toEpochMilli(), now, now));
  }

  /**
   * A schedule with another definition. If its times are the same, it keeps its next tick, which
   * may be due. Otherwise the next tick is the first one from now on.
   */
  static StoredSchedule replaced(StoredSchedule before, ScheduleDefinition schedule, Instant now) {
    Definition definition = definition(schedule);
    if (definition.json().equals(before.definition().json())
        && definition.isFromJava() == before.definition().isFromJava()) {
      return before;
    }
    JsonNode old = json(before.definition().json());
    boolean hasSameTicks =
        before.progress().nextTick() != null
            && RequestBinder.names(TicksBody.class).stream()
                .allMatch(name -> old.path(name).equals(schedule.fields().path(name)));
    Instant from =
        hasSameTicks ? Objects.requireNonNull(before.progress().nextTick()).minusNanos(1) : now;
    Progress next = before.progress().after(from, schedule);
    Status status = before.status() == Status.PAUSED ? Status.PAUSED : next.status();
    return before.with(definition).with(status, before.note(), next).revised(now);
  }

  private static Definition definition(ScheduleDefinition schedule) {
    return new Definition(
        schedule.call().task(),
        schedule.fields().toString(),
        TimeZoneData.VERSION,
        schedule.call().options().more().fromJava() != null);
  }

  public static JsonNode json(String text) {
    return StrictJson.read(text.getBytes(StandardCharsets.UTF_8));
  }

  public void delete(String id) {
    store.change(
        id,
        locked -> {
          requireKnown(id, locked);
          return ScheduleChange.to(null);
        });
  }

  /** Stops a schedule from firing. A repeated call only replaces the note. */
  public StoredSchedule pause(String id, @Nullable String note) {
    return change(id, before -> before.status() == Status.DONE ? before : before.paused(note));
  }

  /**
   * Lets a paused schedule fire again.
   *
   * @param catchesUp whether the ticks of the pause are treated like those of an outage
   */
  public StoredSchedule resume(String id, boolean catchesUp) {
    Instant now = now();
    StoredSchedule[] resumed = new StoredSchedule[1];
    store.change(
        id,
        locked -> {
          StoredSchedule before = requireKnown(id, locked);
          resumed[0] = before;
          if (before.status() != Status.PAUSED) {
            return null;
          }
          ScheduleDefinition schedule = reader.stored(before);
          Progress active = before.progress().since(now, null);
          Firing.Decision decision =
              catchesUp
                  ? Firing.Decision.none(active)
                  : Firing.skipPause(schedule.ticks(), schedule.policy(), active, now);
          resumed[0] = before.at(decision.progress()).revised(now);
          return new ScheduleChange(resumed[0], List.of(), decision.runs(), List.of(), false);
        });
    return resumed[0];
  }

  /** Returns to the definition in the code of workers. */
  public StoredSchedule reset(String id) {
    return change(
        id,
        before -> {
          Declaration declaration = before.declaration();
          if (declaration == null || json(declaration.json()).isEmpty()) {
            throw new RefusalException(
                Refusal.NOT_DECLARED, "no code of a worker declares this schedule");
          }
          Instant now = now();
          return replaced(before, reader.read(id, json(declaration.json()), now), now);
        });
  }

  /** Changes a schedule; an equal state is no change. */
  private StoredSchedule change(String id, UnaryOperator<StoredSchedule> change) {
    StoredSchedule[] changed = new StoredSchedule[1];
    store.change(
        id,
        locked -> {
          StoredSchedule before = requireKnown(id, locked);
          StoredSchedule after = change.apply(before);
          changed[0] =
              after.equals(before) || !after.revision().equals(before.revision())
                  ? after
                  : after.revised(now());
          return after.equals(before) ? null : ScheduleChange.to(changed[0]);
        });
    return changed[0];
  }

  private static StoredSchedule requireKnown(String id, @Nullable LockedSchedule locked) {
    if (locked == null) {
      throw unknown(id);
    }
    return locked.schedule();
  }

  static RefusalException unknown(String id) {
    return new RefusalException(Refusal.SCHEDULE_NOT_FOUND, "no schedule has this id")
        .with("schedule", id.length() <= 200 ? id : "");
  }
}
