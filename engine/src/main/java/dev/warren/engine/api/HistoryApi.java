package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.history.AuditEntry;
import dev.warren.engine.history.AuditTrail;
import dev.warren.engine.history.AuditWriter;
import dev.warren.engine.history.ErrorGroup;
import dev.warren.engine.history.ErrorGroup.Failures;
import dev.warren.engine.history.ErrorGroup.Status;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.history.SeriesQuery;
import dev.warren.engine.history.SeriesQuery.Dimension;
import dev.warren.engine.history.SeriesQuery.Metric;
import dev.warren.engine.history.TaskSeries;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.task.StoreIds;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.OneLine;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers what has happened: counts over time, groups of equal failures, and the audit trail. */
public record HistoryApi(
    TaskSeries series, ErrorGroups errors, AuditTrail trail, AuditWriter audit, Clock clock) {

  /** A chart, in the words of {@code GET /api/v1/series}; null stands for the default. */
  public record Chart(
      @Nullable String metric,
      @Nullable String by,
      @Nullable String search,
      @Nullable String step,
      @Nullable Instant from,
      @Nullable Instant to,
      @Nullable Integer limit) {}

  /**
   * Returns the duration that a search reads in a text such as {@code 15m}, or null. Never blocks.
   */
  public static @Nullable Duration age(String text) {
    return TaskFilterReader.duration(text);
  }

  public SeriesView series(Chart wanted) {
    Instant now = clock.instant();
    Metric metric = one("metric", Metric.values(), wanted.metric, Metric.THROUGHPUT);
    Dimension by = one("by", Dimension.values(), wanted.by, Dimension.OUTCOME);
    SeriesSearch search = SeriesSearch.of(new TaskFilterReader("q", now).read(wanted.search));
    SeriesRange range = SeriesRange.of(wanted.step, wanted.from, wanted.to, now);
    SeriesQuery query =
        new SeriesQuery(
            metric,
            by,
            search.filter(),
            search.outcomes(metric, by),
            range.from(),
            range.to(),
            range.step());
    return SeriesView.of(
        query,
        series.read(query),
        search.ignored(),
        Objects.requireNonNullElse(wanted.limit, SeriesView.USUAL));
  }

  private static <E extends Enum<E>> E one(
      String parameter, E[] values, @Nullable String text, E usual) {
    return text == null
        ? usual
        : Arrays.stream(values)
            .filter(value -> value.toString().equals(text))
            .findFirst()
            .orElseThrow(() ->
                RefusalException.invalid(
                    parameter,
                    "must be one of "
                        + Arrays.stream(values)
                            .map(Object::toString)
                            .collect(Collectors.joining(", "))));
  }

  /**
   * A group of equal failures as callers see it.
   *
   * @param message with {@code ?} for ids, numbers, paths and quoted texts
   * @param frames methods on the stack, the first ones of the trace
   * @param ignoredUntil when an ignored group is open again; null if it is not ignored, or for good
   */
  public record ErrorGroupView(
      String fingerprint,
      String type,
      String message,
      List<String> frames,
      ErrorGroup.Status status,
      @Nullable Instant ignoredUntil,
      @JsonUnwrapped SeenView seen,
      @JsonUnwrapped Failures failures) {

    /** When the failure was recorded; these are members of the group. */
    public record SeenView(Instant firstSeen, Instant lastSeen, String etag) {}

    static ErrorGroupView of(ErrorGroup group, Failures failures) {
      return new ErrorGroupView(
          group.fingerprint().id(),
          group.fingerprint().type(),
          group.fingerprint().message(),
          group.fingerprint().frames(),
          group.status(),
          group.ignoredUntil(),
          new SeenView(group.firstSeen(), group.lastSeen(), group.entityTag()),
          failures);
    }
  }

  /**
   * Returns groups of failures, those with the most tasks or those seen last first.
   *
   * @param statuses names with commas between them; null for all
   * @param failed a task whose group alone is wanted, or null
   */
  public ErrorListView errors(
      @Nullable String statuses,
      @Nullable String task,
      @Nullable String queue,
      @Nullable UUID failed,
      boolean isByCount,
      int skip,
      int size) {
    Instant now = clock.instant();
    int limit = skip + size;
    Set<Status> chosen = statuses(statuses);
    if (failed != null) {
      List<ErrorGroupView> own =
          views(
              errors.ofTask(failed, now).map(List::of).orElseGet(() -> errors.ofItems(failed, now)),
              now);
      return new ErrorListView(own, own.size());
    }
    List<ErrorGroup> found = errors.list(chosen, task, queue, limit, now);
    int total = found.size() < limit ? found.size() : errors.count(chosen, task, queue, now);
    if (isByCount && (total > limit || skip > 0)) { // only then are all tasks counted
      found = errors.mostFrequent(chosen, task, queue, limit, now);
    }
    List<ErrorGroupView> views = new ArrayList<>(views(found.stream().skip(skip).toList(), now));
    if (isByCount) {
      views.sort(Comparator.comparingInt(view -> -view.failures().count()));
    }
    return new ErrorListView(views, total);
  }

  /**
   * Some groups.
   *
   * @param total how many match, also beyond the limit
   */
  public record ErrorListView(List<ErrorGroupView> errors, int total) {}

  /** Marks the cause of an error as repaired. If the failure comes back, the group is REGRESSED. */
  public ErrorGroupView resolve(ApiCaller by, String fingerprint) {
    return decide(by, "error.resolve", fingerprint, Status.RESOLVED, null);
  }

  /** Ignores an error until a time, or for good. */
  public ErrorGroupView ignore(ApiCaller by, String fingerprint, @Nullable Instant until) {
    return decide(by, "error.ignore", fingerprint, Status.IGNORED, until);
  }

  public ErrorGroupView reopen(ApiCaller by, String fingerprint) {
    return decide(by, "error.reopen", fingerprint, Status.OPEN, null);
  }

  private ErrorGroupView decide(
      ApiCaller by, String action, String fingerprint, Status status, @Nullable Instant until) {
    Instant now = clock.instant();
    if (!errors.decide(fingerprint, status, until, by.expected(), now)) {
      throw unknown();
    }
    by.changed(action, fingerprint, until == null ? "" : "until " + until);
    return views(List.of(errors.find(fingerprint, now).orElseThrow(HistoryApi::unknown)), now)
        .get(0);
  }

  private List<ErrorGroupView> views(List<ErrorGroup> found, Instant now) {
    Map<String, Failures> failures =
        errors.failures(found.stream().map(group -> group.fingerprint().id()).toList(), now);
    return found.stream()
        .map(group ->
            ErrorGroupView.of(
                group, Objects.requireNonNull(failures.get(group.fingerprint().id()))))
        .toList();
  }

  private static Set<Status> statuses(@Nullable String text) {
    Set<Status> statuses = EnumSet.noneOf(Status.class);
    for (String name : text == null ? new String[0] : text.split(",", -1)) {
      statuses.add(RefusalException.requireOneOf(Status.values(), "status", name));
    }
    return statuses;
  }

  private static RefusalException unknown() {
    return new RefusalException(
        Refusal.ERROR_NOT_FOUND, "no error has this fingerprint, or it was seen too long ago");
  }

  /**
   * A change. {@link AuditEntry} describes its members.
   *
   * @param caller null if the caller has no name
   */
  public record ChangeView(
      Instant at,
      @Nullable String caller,
      String action,
      String subject,
      String parameters,
      long count,
      int status) {

    static ChangeView of(AuditEntry entry) {
      return new ChangeView(
          entry.at(),
          entry.caller().isEmpty() ? null : entry.caller(),
          entry.action(),
          entry.subject(),
          entry.parameters(),
          entry.count(),
          entry.status());
    }
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record ChangeListView(List<ChangeView> changes, @Nullable String next) {}

  /** Returns the changes of the last 90 days, the newest first. A null filter matches all. */
  public ChangeListView changes(
      @Nullable String caller,
      @Nullable String action,
      @Nullable Instant since,
      @Nullable String cursor,
      int size) {
    Cursor.Page<AuditEntry> page =
        Cursor.page(
            trail.list(caller, action, since, Cursor.read(cursor), size + 1), size, AuditEntry::id);
    return new ChangeListView(page.entries().stream().map(ChangeView::of).toList(), page.next());
  }

  /**
   * Adds an entry to the audit trail; {@link AuditEntry} describes the parameters. Never blocks.
   */
  public void record(
      String caller, String action, String subject, String parameters, long count, int status) {
    Instant now = clock.instant();
    audit.record(
        new AuditEntry(
            StoreIds.next(now.toEpochMilli()),
            now,
            OneLine.of(caller),
            action,
            OneLine.of(subject),
            OneLine.of(parameters),
            count,
            status));
  }
}
