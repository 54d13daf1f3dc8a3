package dev.warren.engine.api;

import dev.warren.engine.api.QueriesApi.CountView;
import dev.warren.engine.api.QueriesApi.Listing;
import dev.warren.engine.api.QueriesApi.TaskListView;
import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.observe.Observer;
import dev.warren.engine.search.BriefArguments;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists and counts stored and observed tasks together, for {@link QueriesApi}. */
record TaskLists(
    QueryStore store,
    ObservedTasks observed,
    Observer observer,
    BriefArguments arguments,
    Clock clock) {

  /** More tasks than are submitted within one millisecond. */
  private static final int SAME_MILLISECOND = 1000;

  /** Further tasks are not counted, so that a large database answers as fast as a small one. */
  private static final int MAX_COUNTED = 10_000;

  /** Reads a search. Only a caller who may read arguments may search them. */
  static TaskFilter filter(ApiCaller by, TaskFilterReader reader, @Nullable String text) {
    TaskFilter filter = reader.read(text);
    if (!filter.ofArguments().isEmpty()) {
      by.requireArguments();
    }
    return filter;
  }

  TaskListView list(ApiCaller by, Listing wanted, @Nullable String cursor, int size) {
    UUID lastId = Cursor.idIn(cursor);
    TaskSource source = TaskSource.of(wanted.source());
    TaskFilterReader reader = new TaskFilterReader("q", clock.instant());
    TaskQuery query =
        new TaskQuery(
            wanted.states(),
            wanted.task(),
            wanted.queue(),
            wanted.group(),
            filter(by, source == TaskSource.REST ? reader : reader.withAnyId(), wanted.search()),
            lastId == null ? Cursor.read(cursor, TaskLists::place) : placeBefore(lastId),
            size + (lastId == null ? 1 : SAME_MILLISECOND)); // a further row shows a next page
    if (wanted.withArguments()) {
      by.requireArguments();
    }
    return page(source, query, lastId, size, wanted.withArguments());
  }

  /**
   * A place before all tasks with smaller ids, for a cursor that is only an id. Ids of the same
   * millisecond have a random order, but the parts of a group share one timestamp.
   */
  private Place placeBefore(UUID id) {
    Instant created = Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    return store
        .find(id)
        .filter(task -> task.part() != null)
        .map(Place::of)
        .orElseGet(() -> Place.upTo(created.plusNanos(999_000)));
  }

  private TaskListView page(
      TaskSource source, TaskQuery query, @Nullable UUID lastId, int size, boolean args) {
    Found found = find(source, query, args);
    List<TaskView> tasks =
        found.tasks().stream()
            .filter(task -> lastId == null || task.id().toString().compareTo(lastId.toString()) < 0)
            .toList();
    Cursor.Page<TaskView> page = Cursor.pageByText(tasks, size, last -> cursor(placeOf(last)));
    long dropped = source == TaskSource.REST ? 0 : observer.dropped();
    Place end = page.next() == null ? found.end() : null;
    return new TaskListView(
        page.entries(),
        end == null ? page.next() : cursor(end),
        end == null ? null : end.submittedAt(),
        dropped == 0 ? null : dropped,
        source == TaskSource.REST ? null : warnings(query));
  }

  private static @Nullable List<String> warnings(TaskQuery query) {
    List<String> warnings =
        query.search().conditions().stream()
            .map(TaskFilter.Condition::field)
            .filter(ObservedTasks.UNKNOWN_FIELDS::contains)
            .distinct()
            .map(field ->
                "The field %s is unknown for direct tasks, so none of them has a value there"
                    .formatted(field.name().toLowerCase(Locale.ROOT)))
            .toList();
    return warnings.isEmpty() ? null : warnings;
  }

  /**
   * Tasks of one or two sources.
   *
   * @param end where a search has ended early, or null
   */
  private record Found(List<TaskView> tasks, @Nullable Place end) {}

  private Found find(TaskSource source, TaskQuery query, boolean args) {
    FoundTasks none = new FoundTasks(List.of(), null);
    FoundTasks rest = source == TaskSource.OBSERVED ? none : store.list(query);
    FoundTasks others = source == TaskSource.REST ? none : observed.list(query);
    Place end =
        Stream.of(rest, others)
            .flatMap(found -> Stream.ofNullable(found.next()))
            .max(Place.ORDER) // the other source may have tasks behind it that this one lacks
            .orElse(null);
    List<UUID> ids =
        Stream.concat(rest.tasks().stream(), others.tasks().stream()).map(StoredTask::id).toList();
    Map<UUID, String> brief = args ? arguments.of(ids) : Map.of();
    Map<UUID, String> chosen =
        observed.messageIds(others.tasks().stream().map(StoredTask::id).toList());
    List<TaskView> tasks =
        Stream.concat(
                rest.tasks().stream().map(task -> TaskView.brief(task, brief.get(task.id()))),
                others.tasks().stream()
                    .map(task ->
                        TaskView.observed(task, brief.get(task.id()), chosen.get(task.id()))))
            .sorted(Comparator.comparing(TaskLists::placeOf, Place.ORDER).reversed())
            .filter(task -> end == null || Place.ORDER.compare(placeOf(task), end) >= 0)
            .limit(query.limit())
            .toList();
    return new Found(tasks, end);
  }

  private static String cursor(Place place) {
    return Cursor.of(place.submittedAt(), place.id());
  }

  private static Place placeOf(TaskView task) {
    return new Place(task.times().submittedAt(), task.id());
  }

  private static Place place(String[] values) {
    return new Place(Instant.parse(values[0]), UUID.fromString(values[1]));
  }

  Map<TaskState, CountView> count(TaskSource source) {
    Map<TaskState, Integer> counts = new EnumMap<>(TaskState.class);
    if (source != TaskSource.OBSERVED) {
      store.counts(MAX_COUNTED + 1).forEach((state, n) -> counts.merge(state, n, Integer::sum));
    }
    if (source != TaskSource.REST) {
      observed.counts(MAX_COUNTED + 1).forEach((state, n) -> counts.merge(state, n, Integer::sum));
    }
    Map<TaskState, CountView> views = new EnumMap<>(TaskState.class);
    counts.forEach((state, n) ->
        views.put(state, new CountView(n == MAX_COUNTED + 1 ? MAX_COUNTED : n, n <= MAX_COUNTED)));
    return views;
  }
}
