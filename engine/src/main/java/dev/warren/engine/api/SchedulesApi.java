package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.schedule.ScheduleForecast;
import dev.warren.engine.schedule.ScheduleForecast.BackfillView;
import dev.warren.engine.schedule.ScheduleForecast.CalendarView;
import dev.warren.engine.schedule.ScheduleForecast.PreviewView;
import dev.warren.engine.schedule.SchedulePolicy;
import dev.warren.engine.schedule.ScheduleReader;
import dev.warren.engine.schedule.ScheduleRun.Kind;
import dev.warren.engine.schedule.ScheduleRun.RunKey;
import dev.warren.engine.schedule.ScheduleRuns;
import dev.warren.engine.schedule.ScheduleRuns.Backfill;
import dev.warren.engine.schedule.ScheduleStore;
import dev.warren.engine.schedule.ScheduleStore.RunOfTask;
import dev.warren.engine.schedule.Schedules;
import dev.warren.engine.schedule.StoredSchedule;
import dev.warren.engine.schedule.StoredSchedule.Status;
import dev.warren.engine.schedule.TicksBody;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.task.Idempotency;
import dev.warren.wire.Precondition;
import dev.warren.wire.RefusalException;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Shows, changes and runs schedules. An id without a schedule is refused, unless a method says
 * otherwise.
 */
public record SchedulesApi(
    Schedules schedules,
    ScheduleStore store,
    ScheduleRuns runs,
    WorkerDeclarations declarations,
    ScheduleForecast forecast,
    ScheduleViews views,
    Clock clock) {

  /** The most ticks of a preview. */
  public static final int MAX_PREVIEW = 100;

  /** A whole definition, for the API's document. {@link ScheduleReader} binds the three parts. */
  @Schema(name = "NewSchedule", additionalProperties = AdditionalPropertiesValue.FALSE)
  public record ScheduleBody(
      @JsonUnwrapped TicksBody ticks,
      @JsonUnwrapped SchedulePolicy policy,
      @JsonUnwrapped NewTaskBody call,
      @Schema(description = "only for a preview; a PUT ignores it") String id,
      @Min(1) @Max(MAX_PREVIEW) @Schema(description = "only for a preview") int n) {}

  /** A schedule as JSON, with the entity tag of its revision. */
  public record Shown(String id, String tag, JsonNode view) {}

  /**
   * A page of schedules, sorted by id.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record Page(List<JsonNode> views, @Nullable String next) {}

  /** Returns the schedules whose id or task has a text, after an id. A null filter matches all. */
  public List<StoredSchedule> list(
      @Nullable String text, @Nullable String status, @Nullable String after, int limit) {
    return store.list(text, status(status), after, limit);
  }

  /** As {@link #list}, as views and with a cursor. */
  public Page page(
      @Nullable String text,
      @Nullable String status,
      @Nullable String cursor,
      int size,
      boolean withArguments) {
    Cursor.Page<StoredSchedule> page =
        Cursor.pageByText(
            list(text, status, Cursor.read(cursor, values -> values[0]), size + 1),
            size,
            last -> Cursor.of(last.id()));
    return new Page(views.of(page.entries(), withArguments), page.next());
  }

  /** Returns the ids of the first schedules whose tasks name a limit. */
  public List<String> under(String limit, int most) {
    return store.containing('"' + limit + '"').stream()
        .filter(one -> namesLimit(Schedules.json(one.definition().json()), limit))
        .map(StoredSchedule::id)
        .limit(most)
        .toList();
  }

  private static boolean namesLimit(JsonNode definition, String limit) {
    JsonNode limits = definition.path("options").path("limits");
    return Stream.concat(Stream.of(limits), limits.valueStream())
        .anyMatch(one -> limit.equals(one.stringValue(null)));
  }

  /** The status in a filter; null without one. */
  private static @Nullable Status status(@Nullable String text) {
    return text == null ? null : RefusalException.requireOneOf(Status.values(), "status", text);
  }

  /** Returns empty for an id without a schedule. */
  public Optional<StoredSchedule> find(String id) {
    return store.find(id);
  }

  public StoredSchedule get(String id) {
    return schedules.find(id);
  }

  /** Returns the view of a schedule, without its secrets. */
  public Shown show(StoredSchedule schedule, boolean withArguments) {
    return new Shown(
        schedule.id(), schedule.entityTag(), views.of(List.of(schedule), withArguments).get(0));
  }

  /** A schedule that is stored, and whether it is new. */
  public record Put(StoredSchedule schedule, boolean isNew) {}

  /** Creates or replaces a schedule from a {@link ScheduleBody}, or from its view. */
  public Put put(ApiCaller by, String id, JsonNode definition) {
    Schedules.Put put =
        schedules.put(
            id, views.definitionIn(id, definition, by.isJava()), by.expected(), by.isJava());
    by.changed("schedule.put", id, put.isNew() ? "new" : "");
    return new Put(put.schedule(), put.isNew());
  }

  /** Deletes a schedule that no running worker declares, and returns it. Its tasks stay. */
  public StoredSchedule delete(ApiCaller by, String id) {
    StoredSchedule deleted = get(id);
    declarations.requireUndeclared(id);
    unchanged(
        by,
        id,
        () -> {
          schedules.delete(id);
          return deleted;
        });
    return audited(by, "schedule.delete", deleted, "");
  }

  public StoredSchedule pause(ApiCaller by, String id, @Nullable String note) {
    return audited(
        by,
        "schedule.pause",
        unchanged(by, id, () -> schedules.pause(id, note)),
        Objects.requireNonNullElse(note, ""));
  }

  public StoredSchedule resume(ApiCaller by, String id, boolean catchUp) {
    return audited(
        by,
        "schedule.resume",
        unchanged(by, id, () -> schedules.resume(id, catchUp)),
        catchUp ? "with catch-up" : "");
  }

  /** Undoes the changes to a schedule that the code of workers declares. */
  public StoredSchedule reset(ApiCaller by, String id) {
    return audited(by, "schedule.reset", unchanged(by, id, () -> schedules.reset(id)), "");
  }

  /**
   * Makes a change if the schedule is as the caller has seen it, and lets no other come between.
   */
  private StoredSchedule unchanged(ApiCaller by, String id, Supplier<StoredSchedule> change) {
    return store.whileLocked(
        id,
        () -> {
          requireSeen(by, id);
          return change.get();
        });
  }

  private void requireSeen(ApiCaller by, String id) {
    if (!by.expected().equals(Precondition.NONE)) {
      by.expected().require("schedule", get(id).entityTag());
    }
  }

  private static StoredSchedule audited(
      ApiCaller by, String action, StoredSchedule schedule, String parameters) {
    by.changed(action, schedule.id(), parameters);
    return schedule;
  }

  /** Submits the task now, whatever the schedule's status and its other tasks are. */
  public Submitted run(ApiCaller by, String id, @Nullable Idempotency key) {
    Submitted submitted =
        runs.runNow(id, key, () -> by.expected().require("schedule", tagOfRuns(id)));
    by.changed("schedule.run", id, "task " + submitted.task().id());
    return submitted;
  }

  /** Changes with the schedule, and whenever somebody runs it. */
  private String tagOfRuns(String id) {
    return Precondition.tagOf(get(id).entityTag(), store.lastManualRun(id));
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   * @param etag for {@code If-Match} of a run
   */
  public record RunListView(List<RunView> runs, @Nullable String next, String etag) {}

  /** Returns what became of the ticks, the newest first. */
  public RunListView runs(String id, @Nullable String cursor, int size) {
    RunKey before =
        Cursor.read(
            cursor, values -> new RunKey(Instant.parse(values[0]), Kind.valueOf(values[1])));
    String etag = tagOfRuns(id);
    List<RunOfTask> found = store.runs(id, before, size + 1);
    Cursor.Page<RunOfTask> page =
        Cursor.pageByText(found, size, last -> Cursor.of(last.run().tick(), last.run().kind()));
    return new RunListView(page.entries().stream().map(RunView::of).toList(), page.next(), etag);
  }

  /** The past ticks that are to run. */
  public record BackfillBody(
      @NotNull OffsetDateTime from,
      @NotNull OffsetDateTime to,
      @Schema(description = "true: only count the ticks") boolean dryRun,
      @Schema(description = "true: also submit the ticks that have run") boolean again) {}

  public BackfillView backfill(ApiCaller by, String id, BackfillBody range) {
    Backfill backfill =
        new Backfill(
            range.from().toInstant(), range.to().toInstant(), range.dryRun(), range.again());
    if (backfill.to().isBefore(backfill.from()) || backfill.to().isAfter(clock.instant())) {
      throw RefusalException.invalid("to", "must not be before from, nor in the future");
    }
    requireSeen(by, id);
    BackfillView done = runs.backfill(id, backfill);
    if (!done.dryRun()) {
      by.changed(
          "schedule.backfill",
          id,
          "from %s to %s".formatted(backfill.from(), backfill.to()),
          done.submitted());
    }
    return done;
  }

  /** Returns the next ticks of a definition, or of a view. Never blocks. */
  public PreviewView preview(String id, JsonNode definition, int ticks) {
    return forecast.preview(id, ScheduleView.definitionIn(definition), ticks, clock.instant());
  }

  /** Returns the ticks of all active schedules. Frequent ones are only named. */
  public CalendarView calendar(Instant from, Instant to) {
    return forecast.calendar(from, to);
  }
}
