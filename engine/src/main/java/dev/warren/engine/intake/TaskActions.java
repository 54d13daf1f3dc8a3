package dev.warren.engine.intake;

import dev.warren.RepairChoice;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskStep;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.BulkApi;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.StepsView;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.StoredTask;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.RefusalException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

/**
 * Translates what clients ask about tasks. Thread-safe; blocks for the database. An empty answer
 * means that no task has the id.
 */
record TaskActions(
    TasksApi tasks, QueriesApi queries, BulkApi bulk, StatusReports reports, RequestAudit audit) {

  /** A page ends early, so that it fits the messages of any broker. */
  private static final int MOST_BYTES = 256 * 1024;

  private static final int STEPS_AT_ONCE = 500;

  Optional<?> answer(Recipient from, Operation operation, JsonNode request) {
    ApiCaller by = audit.caller(from);
    UUID id = ClientRequests.id(request.path("id"));
    if (operation == Operation.CANCEL) {
      return tasks.cancel(by, id, "").map(done -> Map.of("unfinished", done.wasUnfinished()));
    }
    return queries
        .find(id)
        .map(task ->
            switch (operation) {
              case FIND -> reports.of(task);
              case RESUME -> Map.of("held", tasks.resume(by, task, choice(request)));
              case FAIL ->
                  Map.of("held", tasks.fail(by, task, request.path("undo").asBoolean(false)));
              case SIGNAL ->
                  Map.of(
                      "new",
                      tasks.signal(
                          by,
                          task.id(),
                          ClientRequests.id(request.path("key")),
                          request.path("name").asString(""),
                          request.path("value").asString("")));
              default ->
                  Map.of(
                      "retried",
                      retry(
                          by,
                          task,
                          ClientRequests.id(request.path("as")),
                          operation != Operation.RETRY));
            });
  }

  private static @Nullable RepairChoice choice(JsonNode request) {
    return TasksApi.choice(request.path("from").stringValue(null), request.has("keep"));
  }

  private boolean retry(ApiCaller by, StoredTask task, UUID as, boolean unlessRetried) {
    try {
      tasks.retry(by, task, new TasksApi.Retry(as, NullNode.getInstance(), null, unlessRetried));
      return true;
    } catch (RefusalException e) {
      if (e.refusal() != RefusalException.Refusal.ALREADY_RETRIED) {
        throw e;
      }
      return false;
    }
  }

  Object search(Recipient from, JsonNode request) {
    String filter = request.path("filter").asString("");
    int limit = Math.max(1, Math.min(TaskQuery.LARGEST_PAGE, request.path("limit").asInt(1)));
    QueriesApi.Found found =
        queries.search(audit.caller(from), filter, request.path("after").asString(""), limit);
    audit.read(from, "task.search", filter);
    List<?> items = fitting(reports.of(found.tasks()));
    return ClientActions.page(
        items,
        items.size() < found.tasks().size()
            ? QueriesApi.cursorAfter(found.tasks().get(items.size() - 1))
            : found.next());
  }

  private static <T> List<T> fitting(List<T> items) {
    return SqlValues.reaching(
        items, item -> JsonMapper.shared().writeValueAsBytes(item).length, MOST_BYTES);
  }

  Object count(Recipient from, JsonNode request) {
    String filter = request.path("filter").asString("");
    Object matches = queries.count(audit.caller(from), filter);
    audit.read(from, "task.count", filter);
    return matches;
  }

  /** Returns null if no task has the id. */
  @Nullable Object steps(Recipient from, JsonNode request) {
    StoredTask task = queries.find(ClientRequests.id(request.path("id"))).orElse(null);
    if (task == null) {
      return null;
    }
    audit.read(from, "task.steps", task.id().toString());
    int after = request.path("after").asInt(0);
    StepsView all = queries.steps(task, after, STEPS_AT_ONCE, false);
    List<JsonNode> items = fitting(all.steps().stream().map(TaskActions::step).toList());
    return ClientActions.page(
        items,
        items.size() < all.steps().size()
            ? queries.steps(task, after, items.size(), false).next()
            : all.next());
  }

  private static JsonNode step(StepsView.StepView step) {
    TaskView.ErrorView error = step.error();
    StepsView.ChildView child = step.child();
    return JsonMapper.shared()
        .valueToTree(
            new TaskStep(
                step.name(),
                step.kind(),
                error == null ? null : error.type() + ": " + error.message(),
                child == null ? null : TaskId.of(child.id().toString()),
                step.span().startedAt(),
                step.span().endedAt(),
                step.state()));
  }

  Object bulk(Recipient from, JsonNode request) {
    BulkOperation operation =
        bulk.startAtOnce(
            audit.caller(from),
            ClientRequests.id(request.path("id")),
            BulkOperation.Action.valueOf(request.path("bulk").asString("")),
            request.path("filter").asString(""),
            choice(request));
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
}
