package dev.warren.producer.task;

import com.fasterxml.jackson.annotation.JsonInclude;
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
import dev.warren.producer.security.Scope;
import dev.warren.producer.web.Cursor;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.RequiredScope;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ExtendedServletRequestDataBinder;

/** Lists tasks, newest first, a page at a time. */
@RestController
public final class TaskListController {

  private static final String STATES = "one or more, with commas between them, or several times";
  private static final String ARGS = "true adds argsBrief; needs the scope read-args";

  /** More tasks than are submitted within one millisecond. */
  private static final int SAME_MILLISECOND = 1000;

  private final QueryStore store;
  private final ObservedTasks observed;
  private final Observer observer;
  private final BriefArguments arguments;
  private final ReadLimiter readLimiter;
  private final Clock clock;

  TaskListController(
      QueryStore store,
      ObservedTasks observed,
      Observer observer,
      BriefArguments arguments,
      ReadLimiter readLimiter,
      Clock clock) {
    this.store = store;
    this.observed = observed;
    this.observer = observer;
    this.arguments = arguments;
    this.readLimiter = readLimiter;
    this.clock = clock;
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   * @param searchedTo present if a search has ended early: it has read the tasks that were
   *     submitted since then. It continues with {@code next}
   * @param dropped how many observed tasks this producer has not stored since its start; present if
   *     the list has such tasks and some are missing
   * @param warnings present if a term of the search cannot apply to some of the tasks
   */
  public record TaskListView(
      List<TaskView> tasks,
      @Nullable String next,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant searchedTo,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long dropped,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> warnings) {}

  /** The query parameters that select tasks. */
  record Filters(
      @Parameter(description = STATES, schema = @Schema(type = "string")) String @Nullable [] state,
      @Parameter(description = "the task's name", schema = @Schema(type = "string"))
          @Nullable String task,
      @Parameter(description = "the queue's name", schema = @Schema(type = "string"))
          @Nullable String queue,
      @Parameter(
              description = "the id of the group that they are parts of",
              schema = @Schema(type = "string"))
          @Nullable String group,
      @Parameter(
              description = "a search, such as: mail error:*Timeout* submitted:<2h -queue:slow",
              schema = @Schema(type = "string"))
          @Nullable String q) {}

  /** Spring would also fill {@link Filters} from headers of the same names. */
  @InitBinder
  void ignoreHeaders(ExtendedServletRequestDataBinder binder) {
    binder.setHeaderPredicate(header -> false);
  }

  /** The tasks that match all filters, without results. */
  @GetMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List tasks, the newest first, without their results")
  TaskListView list(
      @ParameterObject Filters filters,
      @Parameter(description = "how many at most. Default: 100")
          @RequestParam(required = false)
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor,
      @Parameter(description = TaskSource.DESCRIPTION) @RequestParam(required = false)
          @Nullable String source,
      @Parameter(description = ARGS, schema = @Schema(type = "boolean"))
          @RequestParam(required = false)
          @Nullable String args) {
    int size = limit == null ? Parameters.PAGE : limit;
    UUID lastId = Cursor.idIn(cursor);
    TaskSource tasks = TaskSource.of(source);
    TaskFilterReader search = new TaskFilterReader("q", clock.instant());
    TaskQuery query =
        new TaskQuery(
            Parameters.states(filters.state()),
            Parameters.name("task", filters.task()),
            Parameters.name("queue", filters.queue()),
            filters.group() == null ? null : Parameters.id("group", filters.group()),
            RequiredScope.allowed(
                (tasks == TaskSource.REST ? search : search.withAnyId()).read(filters.q())),
            lastId == null ? Cursor.read(cursor, TaskListController::place) : placeBefore(lastId),
            size + (lastId == null ? 1 : SAME_MILLISECOND)); // a further row shows a next page
    return page(tasks, query, lastId, size, wantsArguments(args));
  }

  /**
   * A place before all tasks with smaller ids, for a cursor that is only an id. Ids of the same
   * millisecond have a random order, but the parts of a group share one timestamp.
   */
  private Place placeBefore(UUID id) {
    Instant created = Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    return readLimiter
        .call(() -> store.find(id))
        .filter(task -> task.part() != null)
        .map(Place::of)
        .orElseGet(() -> Place.upTo(created.plusNanos(999_000)));
  }

  private static boolean wantsArguments(@Nullable String args) {
    if (args == null || args.equals("false")) {
      return false;
    }
    if (!args.equals("true")) {
      throw Parameters.invalid("args", "must be true or false");
    }
    RequiredScope.require(Scope.READ_ARGS);
    return true;
  }

  private TaskListView page(
      TaskSource source, TaskQuery query, @Nullable UUID lastId, int size, boolean args) {
    Found found = readLimiter.call(() -> find(source, query, args));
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
            .map(
                field ->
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
                    .map(
                        task ->
                            TaskView.observed(task, brief.get(task.id()), chosen.get(task.id()))))
            .sorted(Comparator.comparing(TaskListController::placeOf, Place.ORDER).reversed())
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
}
