package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.api.TaskView.ErrorView;
import dev.warren.engine.bulk.BulkOperation.Matches;
import dev.warren.engine.bulk.BulkSearch;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.observe.ObservedTasks;
import dev.warren.engine.observe.ObservedTasks.Workflow;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.KnownValues;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.RelatedTasks;
import dev.warren.engine.search.RelatedTasks.Related;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.LogLine;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Finds, lists and counts tasks, and reads what the store has about one. */
public record QueriesApi(
    QueryStore store,
    IntakeBarrier intake,
    ObservedTasks observed,
    TaskLists lists,
    StepStore stepStore,
    RelatedTasks relatives,
    KnownSecrets secrets,
    KnownValues values) {

  /** Why it is not known whether a task exists. */
  public static final String UNSURE = IntakeBarrier.UNSURE;

  static final int MAX_UNTAKEN = 100;

  /** Returns the refusal of an id that leads to no task. */
  public static RefusalException unknown(UUID id) {
    return new RefusalException(
            Refusal.TASK_NOT_FOUND, "no task has this id, or it finished too long ago")
        .with("id", id);
  }

  // --- one task ----------------------------------------------------------------------------------

  /**
   * Returns the stored task that an id leads to. Before you call an id unknown, wait for {@link
   * #intakePassed} and ask again.
   */
  public Optional<StoredTask> find(UUID id) {
    return store.find(id);
  }

  /**
   * Completes within seconds: with true once all calls that are on their way now are stored. Never
   * blocks.
   */
  public CompletableFuture<Boolean> intakePassed() {
    return intake.passed();
  }

  /** Returns the tasks that have these very ids, in no order. */
  public List<StoredTask> findAll(Collection<UUID> ids) {
    return store.findAll(ids);
  }

  /** Returns the ids of the tasks that stand for duplicate calls. */
  public Map<UUID, UUID> aliases(Collection<UUID> ids) {
    return store.aliases(ids);
  }

  /** Returns the direct task that workers have reported. */
  public Optional<StoredTask> findObserved(UUID id) {
    return observed.find(id);
  }

  /** Returns the id under which the store would have a direct task with any id. Never blocks. */
  public static UUID observedId(String messageId) {
    return ObservedTask.idOf(messageId);
  }

  /** Returns the id that the caller of a direct task chose, unless that is a UUID. */
  public Optional<String> messageId(UUID id) {
    return Optional.ofNullable(observed.messageIds(List.of(id)).get(id));
  }

  /**
   * The call of a task.
   *
   * @param args the positional arguments, a JSON array as text
   * @param kwargs the keyword arguments, a JSON object as text
   */
  public record ArgumentsView(@JsonRawValue String args, @JsonRawValue String kwargs) {}

  /** Returns the arguments of a stored task, without its secrets. */
  public ArgumentsView arguments(StoredTask task) {
    Content shown =
        secrets.hide(
            task,
            store.content(task.id()).orElseThrow(() -> Resubmission.argumentsRemoved(task.id())));
    return new ArgumentsView(shown.args(), shown.kwargs());
  }

  /** Returns the arguments of a direct task as Python writes them, each as a JSON string. */
  public ArgumentsView observedArguments(StoredTask task) {
    Content call = observed.arguments(task.id()).orElseThrow(() -> unknown(task.id()));
    return new ArgumentsView(
        JsonMapper.shared().writeValueAsString(secrets.hideObserved(task.task(), call.args())),
        JsonMapper.shared().writeValueAsString(secrets.hideObserved(task.task(), call.kwargs())));
  }

  /** The executions of a task, as callers see them. */
  public record AttemptsView(List<AttemptView> attempts) {

    /**
     * One execution.
     *
     * @param error present if it has failed; has no trace
     * @param application that has run a durable task, if it has a name
     * @param version of that application
     */
    public record AttemptView(
        int number,
        @Nullable String worker,
        @Nullable Instant startedAt,
        @Nullable Instant endedAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ErrorView error,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String application,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String version) {}

    public static AttemptsView of(List<Attempt> attempts) {
      return new AttemptsView(attempts.stream().map(AttemptsView::of).toList());
    }

    private static AttemptView of(Attempt attempt) {
      String type = attempt.errorType();
      return new AttemptView(
          attempt.number(),
          attempt.worker(),
          attempt.startedAt(),
          attempt.endedAt(),
          type == null
              ? null
              : new ErrorView(
                  type, attempt.errorMessage() == null ? "" : attempt.errorMessage(), null),
          attempt.application(),
          attempt.version());
    }
  }

  /** Returns the attempts of a task, the oldest first. */
  public List<Attempt> attempts(StoredTask task) {
    return store.attempts(task);
  }

  /** Returns what an attempt has logged, if the store has kept that. */
  public List<LogLine> log(StoredTask task, int attempt) {
    return store
        .log(task, attempt)
        .map(lines -> LogLine.list(Json.forTrees().readTree(lines)))
        .orElse(List.of());
  }

  /** Returns the steps after a number. A page with values ends early if they are large. */
  public StepsView steps(StoredTask task, int after, int limit, boolean withValues) {
    return StepsView.of(
        task,
        stepStore.timeline(task, after, limit, withValues),
        task.state().isFinished() && task.steps().isDurable()
            ? stepStore.outline(task.id())
            : List.of(),
        after == 0 ? stepStore.untaken(task.id(), MAX_UNTAKEN) : List.of());
  }

  /** Returns all steps of a task by their numbers, without their values. */
  public List<StepRecord> stepRecords(StoredTask task) {
    return stepStore.outline(task.id());
  }

  /** Tasks that belong to a task. {@link Related} and {@link Workflow} describe the members. */
  public record RelatedView(
      @Nullable TaskView retryOf,
      List<TaskView> retries,
      List<TaskView> group,
      List<TaskView> schedule,
      List<TaskView> trace,
      @Nullable TaskView parent,
      List<TaskView> children,
      List<TaskView> root) {

    static RelatedView of(Related related) {
      return new RelatedView(
          related.retryOf() == null ? null : TaskView.brief(related.retryOf()),
          views(related.retries()),
          views(related.group()),
          views(related.schedule()),
          views(related.trace()),
          null,
          List.of(),
          List.of());
    }

    static RelatedView of(Workflow workflow) {
      return new RelatedView(
          null,
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          workflow.parent() == null ? null : TaskView.observed(workflow.parent()),
          workflow.children().stream().map(TaskView::observed).toList(),
          workflow.root().stream().map(TaskView::observed).toList());
    }

    private static List<TaskView> views(List<StoredTask> tasks) {
      return tasks.stream().map(TaskView::brief).toList();
    }
  }

  /** Returns up to 100 tasks that belong to a stored or a direct task. */
  public RelatedView related(UUID id) {
    return relatives
        .of(id)
        .map(RelatedView::of)
        .or(() -> observed.find(id).map(task -> RelatedView.of(observed.workflow(id))))
        .orElseThrow(() -> unknown(id));
  }

  // --- many tasks --------------------------------------------------------------------------------

  /**
   * What a list is to have.
   *
   * @param source {@code rest} or null for stored tasks, {@code observed}, or {@code all}
   */
  public record Listing(
      Set<TaskState> states,
      @Nullable String task,
      @Nullable String queue,
      @Nullable UUID group,
      @Nullable String search,
      @Nullable String source,
      boolean withArguments) {}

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

  /** Returns the views of the matching tasks, the newest first. */
  public TaskListView list(ApiCaller by, Listing wanted, @Nullable String cursor, int size) {
    return lists.list(by, wanted, cursor, size);
  }

  /**
   * Stored tasks without their results, the newest first.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record Found(List<StoredTask> tasks, @Nullable String next) {}

  /** Returns the stored tasks that match a search, after a cursor that may be empty. */
  public Found search(ApiCaller by, String filter, String cursor, int limit) {
    FoundTasks found =
        matches(read(by, filter), place(cursor), limit + 1); // a further task shows a next page
    List<StoredTask> tasks = found.tasks();
    return tasks.size() > limit
        ? new Found(tasks.subList(0, limit), cursorAfter(tasks.get(limit - 1)))
        : new Found(tasks, Optional.ofNullable(found.next()).map(QueriesApi::cursor).orElse(null));
  }

  /** Returns the cursor with which {@link #search} goes on after a task. */
  public static String cursorAfter(StoredTask task) {
    return cursor(Place.of(task));
  }

  private static String cursor(Place place) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, place.submittedAt()) + "_" + place.id();
  }

  private static @Nullable Place place(String cursor) {
    if (cursor.isEmpty()) {
      return null;
    }
    String[] parts = cursor.split("_", 2);
    UUID id = parts.length == 2 && parts[0].matches("[0-9]{1,17}") ? TaskIds.parse(parts[1]) : null;
    if (id == null) {
      throw new RefusalException(
          Refusal.INVALID_PARAMETER, "a cursor is what an earlier page gave as next()");
    }
    return new Place(Instant.EPOCH.plus(Long.parseLong(parts[0]), ChronoUnit.MICROS), id);
  }

  /** Counts the stored tasks that match a search, for about 2 s at most. */
  public Matches count(ApiCaller by, String filter) {
    TaskFilter read = read(by, filter);
    return BulkSearch.count((before, limit) -> matches(read, before, limit), Place.FIRST).matches();
  }

  private TaskFilter read(ApiCaller by, String filter) {
    return TaskLists.filter(by, new TaskFilterReader("filter", lists.clock().instant()), filter);
  }

  private FoundTasks matches(TaskFilter filter, @Nullable Place before, int limit) {
    return store.list(new TaskQuery(Set.of(), null, null, null, filter, before, limit));
  }

  /**
   * How many tasks there are.
   *
   * @param exact false above 10,000 tasks: the value is then an estimate, or 10,000
   */
  public record CountView(int value, boolean exact) {}

  /** Counts the tasks of a {@link Listing#source} by state. */
  public Map<TaskState, CountView> countByState(String source) {
    return lists.count(TaskSource.of(source));
  }

  /** Returns the values that the newest tasks have, by the field of a search. */
  public Map<String, SortedSet<String>> knownValues() {
    return values.read();
  }
}
