package dev.warren.engine.schedule;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.schedule.ScheduleStore.ScheduleChange;
import dev.warren.engine.schedule.ScheduleStore.Standing;
import dev.warren.engine.schedule.ScheduleStore.TaskOfSchedule;
import dev.warren.engine.schedule.StoredSchedule.Declaration;
import dev.warren.engine.schedule.StoredSchedule.Progress;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.task.TaskState;
import dev.warren.transport.KnownQueues;
import dev.warren.wire.RefusalException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes over schedules that code declares. Thread-safe; blocks for the database.
 *
 * <ol>
 *   <li><b>I1</b> An older build changes nothing while a newer one was seen within {@link
 *       #ROLLBACK}. So a rolling deployment changes a schedule once.
 *   <li><b>I2</b> A definition that a caller has changed stays, unless the declaration is binding.
 *   <li><b>I3</b> A schedule that the code switches off or removes is paused, until code declares
 *       it again.
 * </ol>
 */
public record CodeDeclarations(
    ScheduleStore store, Schedules schedules, ScheduleReader reader, Clock clock) {

  static final Duration ROLLBACK = Duration.ofMinutes(15);

  /** The interval at which an unchanged declaration is recorded again. */
  static final Duration NOTED_EVERY = Duration.ofMinutes(1);

  /** The definition of a schedule that the code switches off. */
  private static final String OFF = "{}";

  private static final String OFF_NOTE = "the code switches it off (cron = \"-\")";
  private static final String REMOVED_NOTE = "the code no longer declares it";

  /**
   * A build of an application.
   *
   * @param application empty if it is not known
   */
  record Build(String application, Instant time) {}

  /**
   * Pauses the schedules that an earlier build of an application has declared, and no worker does
   * now.
   *
   * @param declared the ids of those that running workers declare
   * @param isAlone whether no other process can have the application's code
   * @param knownUntil a later declaration may be that of a worker that is not known yet
   */
  void pauseRemoved(Build build, Set<String> declared, boolean isAlone, Instant knownUntil) {
    Instant now = DatabaseTime.micros(clock.instant());
    Instant time = DatabaseTime.micros(build.time);
    for (StoredSchedule found : store.activeOf(build.application)) {
      Declaration known = Objects.requireNonNull(found.declaration());
      boolean isRollback =
          time.isBefore(known.build()) && known.seenAt().plus(ROLLBACK).isBefore(now);
      if (declared.contains(found.id())
          || known.json().equals(OFF)
          || known.seenAt().isAfter(knownUntil)
          || !(isAlone || isRollback || time.isAfter(known.build()))) {
        continue;
      }
      Declaration none = new Declaration(OFF, known.build(), now, false, build.application);
      store.change(
          found.id(),
          locked ->
              locked != null && known.equals(locked.schedule().declaration())
                  ? ScheduleChange.to(
                      locked.schedule().with(none).paused(REMOVED_NOTE).revised(now))
                  : null);
    }
  }

  /**
   * Adds a queue to a definition that names none, so that the workers with its code get its tasks.
   * A schedule whose tasks succeed keeps its queue.
   *
   * @param consumed the queues of those workers
   * @return the same definition if it needs no queue, or if this producer knows none of these
   */
  JsonNode withQueue(String id, JsonNode definition, List<String> consumed) {
    if (!(definition instanceof ObjectNode fields) || fields.hasNonNull("queue")) {
      return definition;
    }
    Instant now = clock.instant();
    if (consumed.contains(reader.read(id, definition, now).call().queue())) {
      return definition;
    }
    List<String> choices = new ArrayList<>(consumed);
    Declaration known = store.find(id).map(StoredSchedule::declaration).orElse(null);
    String current =
        known == null ? null : Schedules.json(known.json()).path("queue").stringValue(null);
    if (current != null && (consumed.contains(current) || succeedsIn(id, current))) {
      choices.add(0, current);
    }
    for (String queue : choices) {
      ObjectNode chosen = fields.deepCopy().put("queue", queue);
      if (isValid(id, chosen, now)) {
        return chosen;
      }
    }
    return definition;
  }

  Instant now() {
    return clock.instant();
  }

  private boolean succeedsIn(String id, String queue) {
    Standing standing = store.standings(List.of(id)).get(id);
    TaskOfSchedule last = standing == null ? null : standing.last();
    return last != null && last.state() == TaskState.SUCCEEDED && last.queue().equals(queue);
  }

  private boolean isValid(String id, JsonNode definition, Instant now) {
    try {
      reader.read(id, definition, now);
      return true;
    } catch (RefusalException e) {
      return false;
    }
  }

  /** Why the workers with a definition's code do not get its tasks; null if they may. */
  @Nullable String unreachable(String id, JsonNode definition, List<String> consumed) {
    if (definition.hasNonNull("queue") || consumed.isEmpty()) {
      return null;
    }
    String queue = reader.read(id, definition, clock.instant()).call().queue();
    return consumed.contains(queue)
        ? null
        : ("Its workers consume %s, but it submits to '%s'. The producer learns up to %d queues, and"
                + " only names that fit into a URL; add their queue to its warren.queues")
            .formatted(consumed, queue, KnownQueues.MOST);
  }

  /**
   * Creates or updates a schedule.
   *
   * @param definition its fields; null if the code switches it off
   * @param initialDelay from the first declaration of an interval to its first tick, or null
   * @param build the code that declares it
   * @param isBinding whether callers must not change it
   * @throws RefusalException if the definition is not valid here
   */
  void declare(
      String id,
      @Nullable JsonNode definition,
      @Nullable Duration initialDelay,
      Build build,
      boolean isBinding) {
    Instant now = DatabaseTime.micros(clock.instant());
    ScheduleDefinition schedule =
        definition == null
            ? null
            : reader.read(id, withStart(id, definition, initialDelay, now), now);
    Declaration declaration =
        new Declaration(
            schedule == null ? OFF : schedule.fields().toString(),
            DatabaseTime.micros(build.time),
            now,
            isBinding,
            build.application.isEmpty() ? null : build.application);
    store.change(
        id,
        locked -> {
          if (locked == null) {
            return schedule == null
                ? null
                : ScheduleChange.to(schedules.created(schedule, declaration, now));
          }
          StoredSchedule before = locked.schedule();
          Declaration known = before.declaration();
          return known != null && isSettled(known, declaration)
              ? null
              : ScheduleChange.to(changed(before, known, schedule, declaration));
        });
  }

  /** Gives an interval its first tick. Later declarations keep it, so a restart moves no tick. */
  private JsonNode withStart(
      String id, JsonNode definition, @Nullable Duration initialDelay, Instant now) {
    if (initialDelay == null || !(definition.at("/when/0") instanceof ObjectNode)) {
      return definition;
    }
    Duration delay = initialDelay.isZero() ? Duration.ofNanos(1) : initialDelay;
    String start = start(store.find(id).orElse(null), delay, now).toString();
    ObjectNode fields = ((ObjectNode) definition).deepCopy().put("start", start);
    ((ObjectNode) fields.at("/when/0")).put("anchor", start);
    return fields;
  }

  /** Moves a first tick that is still to come only if the initial delay has changed. */
  private static Instant start(@Nullable StoredSchedule known, Duration delay, Instant now) {
    Instant fromNow = Ticks.roundedUp(now.plus(delay));
    Declaration declaration = known == null ? null : known.declaration();
    String text =
        declaration == null
            ? null
            : Schedules.json(declaration.json()).path("start").stringValue(null);
    if (known == null || text == null) {
      return fromNow;
    }
    Instant start = Instant.parse(text);
    if (known.progress().lastTick() != null || !start.isAfter(now)) {
      return start;
    }
    Instant fromCreation = Ticks.roundedUp(known.revision().createdAt().plus(delay));
    if (fromCreation.isAfter(now)) {
      return fromCreation;
    }
    return fromNow.isBefore(start) ? fromNow : start;
  }

  /** Whether a known declaration makes a new one superfluous. */
  private static boolean isSettled(Declaration known, Declaration declaration) {
    Duration age = Duration.between(known.seenAt(), declaration.seenAt());
    if (declaration.build().isBefore(known.build())) {
      return age.compareTo(ROLLBACK) < 0;
    }
    boolean isSame =
        declaration.json().equals(known.json())
            && declaration.build().equals(known.build())
            && declaration.isBinding() == known.isBinding()
            && Objects.equals(declaration.application(), known.application());
    return isSame && age.compareTo(NOTED_EVERY) < 0;
  }

  private static StoredSchedule changed(
      StoredSchedule before,
      @Nullable Declaration known,
      @Nullable ScheduleDefinition schedule,
      Declaration declaration) {
    Instant now = declaration.seenAt();
    StoredSchedule declared = before.with(declaration);
    boolean hasChanged = known == null || !known.json().equals(declaration.json());
    if (schedule == null) {
      return hasChanged && before.status() == Status.ACTIVE
          ? declared.paused(OFF_NOTE).revised(now)
          : declared;
    }
    boolean wasOff = known != null && known.json().equals(OFF);
    boolean isUnchanged =
        wasOff || (known != null && before.definition().json().equals(known.json()));
    if (wasOff && (OFF_NOTE.equals(before.note()) || REMOVED_NOTE.equals(before.note()))) {
      declared = switchedOn(declared, schedule, now);
    }
    return isUnchanged || declaration.isBinding()
        ? Schedules.replaced(declared, schedule, now)
        : declared;
  }

  private static StoredSchedule switchedOn(
      StoredSchedule schedule, ScheduleDefinition definition, Instant now) {
    Progress next = schedule.progress().after(now, definition);
    return schedule.at(next).revised(now);
  }
}
