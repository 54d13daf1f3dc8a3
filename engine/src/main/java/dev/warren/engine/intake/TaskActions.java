package dev.warren.engine.intake;

import dev.warren.TaskId;
import dev.warren.TaskStep;
import dev.warren.engine.bulk.BulkLoop;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.bulk.BulkSearch;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.StoredTask;
import dev.warren.rabbit.Broker;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskIds;
import dev.warren.wire.step.StepRecord;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The {@link dev.warren.wire.ClientAction}s on tasks. Thread-safe; blocks for the database. */
record TaskActions(
    QueryStore store,
    StatusReports reports,
    StepStore stepStore,
    BulkOperations operations,
    BulkLoop loop,
    Broker broker,
    RequestAudit audit,
    Clock clock) {

  /** A page ends early, so that it fits the messages of any broker. */
  private static final int MOST_BYTES = 256 * 1024;

  private static final int STEPS_AT_ONCE = 500;

  Object search(Recipient from, JsonNode request) {
    TaskFilter filter = filter(request, clock.instant());
    int limit =
        Math.max(1, Math.min(dev.warren.TaskQuery.LARGEST_PAGE, request.path("limit").asInt(1)));
    Place before = place(request.path("after").asString(""));
    audit.read(from, "task.search", request.path("filter").asString(""));
    FoundTasks found = list(filter, before, limit + 1); // a further task shows a next page
    List<StoredTask> tasks = found.tasks();
    List<?> items = fitting(reports.of(tasks.subList(0, Math.min(limit, tasks.size()))));
    Place next = items.size() < tasks.size() ? Place.of(tasks.get(items.size() - 1)) : found.next();
    return ClientActions.page(
        items,
        next == null
            ? null
            : ChronoUnit.MICROS.between(Instant.EPOCH, next.submittedAt()) + "_" + next.id());
  }

  private FoundTasks list(TaskFilter filter, @Nullable Place before, int limit) {
    return store.list(new TaskQuery(Set.of(), null, null, null, filter, before, limit));
  }

  private static TaskFilter filter(JsonNode request, Instant now) {
    return new TaskFilterReader("filter", now).read(request.path("filter").asString(""));
  }

  private static @Nullable Place place(String cursor) {
    if (cursor.isEmpty()) {
      return null;
    }
    String[] parts = cursor.split("_", 2);
    UUID id = parts.length == 2 && parts[0].matches("[0-9]{1,17}") ? TaskIds.parse(parts[1]) : null;
    if (id == null) {
      throw new IllegalArgumentException("a cursor is what an earlier page gave as next()");
    }
    return new Place(Instant.EPOCH.plus(Long.parseLong(parts[0]), ChronoUnit.MICROS), id);
  }

  private static <T> List<T> fitting(List<T> items) {
    int count = 0;
    for (long bytes = 0; count < items.size() && bytes < MOST_BYTES; count++) {
      bytes += JsonMapper.shared().writeValueAsBytes(items.get(count)).length;
    }
    return items.subList(0, count);
  }

  Object count(Recipient from, JsonNode request) {
    TaskFilter filter = filter(request, clock.instant());
    audit.read(from, "task.count", request.path("filter").asString(""));
    return BulkSearch.count((before, limit) -> list(filter, before, limit), Place.FIRST).matches();
  }

  /** Returns null if no task has the id. */
  @Nullable Object steps(Recipient from, JsonNode request) {
    StoredTask task = store.find(ClientRequests.id(request.path("id"))).orElse(null);
    if (task == null) {
      return null;
    }
    audit.read(from, "task.steps", task.id().toString());
    StepStore.Timeline timeline =
        stepStore.timeline(task.id(), request.path("after").asInt(0), STEPS_AT_ONCE, false);
    List<StepRecord> steps = timeline.steps();
    List<TaskStep> items = fitting(steps.stream().map(step -> step(task, step, timeline)).toList());
    boolean hasMore = !items.isEmpty() && (timeline.hasMore() || items.size() < steps.size());
    return ClientActions.page(
        items.stream().map(JsonMapper.shared()::<JsonNode>valueToTree).toList(),
        hasMore ? steps.get(items.size() - 1).number() : null);
  }

  private static TaskStep step(StoredTask task, StepRecord step, StepStore.Timeline timeline) {
    TaskError error = timeline.error(step);
    return new TaskStep(
        step.name(),
        step.kind() == StepRecord.Kind.ATTEMPT
            ? "step"
            : step.kind().name().toLowerCase(Locale.ROOT),
        error == null ? null : error.type() + ": " + error.message(),
        step.child() == null ? null : TaskId.of(step.child().toString()),
        step.startedAt(),
        step.endedAt(),
        timeline.state(task, step));
  }

  Object bulk(Recipient from, JsonNode request) {
    UUID id = ClientRequests.id(request.path("id"));
    BulkOperation operation = operations.find(id).orElseGet(() -> begin(from, id, request));
    Map<String, Object> answer = new HashMap<>();
    answer.put("running", operation.state() == BulkOperation.State.RUNNING);
    answer.put("changed", operation.progress().done());
    answer.put("skipped", operation.progress().skipped());
    answer.put("place", operation.progress().next().id());
    if (operation.state() == BulkOperation.State.STOPPED
        || operation.state() == BulkOperation.State.FAILED) {
      answer.put(
          "error", Objects.requireNonNullElse(operation.error(), "an operator has stopped it"));
    }
    return answer;
  }

  private BulkOperation begin(Recipient from, UUID id, JsonNode request) {
    Instant now = DatabaseTime.micros(clock.instant());
    BulkOperation.Action action = BulkOperation.Action.valueOf(request.path("bulk").asString(""));
    TaskFilter filter = filter(request, now);
    if (action.lacksState(filter)) {
      throw new IllegalArgumentException(
          "the query must name a state, such as failed(), or tasks that have succeeded would match");
    }
    String text = request.path("filter").asString("");
    int rate =
        broker.isStepped()
            ? Integer.MAX_VALUE
            : BulkOperation.HIGHEST_RATE; // a test's time stands still
    BulkOperation operation =
        BulkOperation.begun(
            id,
            new BulkOperation.Order(action, text, now, rate, audit.caller(from)),
            new BulkSearch(operations).search(action, filter, now).matches(),
            now);
    if (!operations.add(operation, BulkOperation.MOST_RUNNING)) {
      throw new IllegalArgumentException(BulkOperation.TOO_MANY);
    }
    audit.changed(
        from,
        "bulk.start",
        id,
        action.name().toLowerCase(Locale.ROOT) + ", filter: " + action.recorded(text, filter));
    loop.wake();
    return operation;
  }
}
