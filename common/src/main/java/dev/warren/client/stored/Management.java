package dev.warren.client.stored;

import dev.warren.BulkResult;
import dev.warren.Page;
import dev.warren.StoredTasks;
import dev.warren.TaskCount;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskStatus;
import dev.warren.TaskStep;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.NoSuchTaskException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.client.submit.SendGuard;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.ClientAction;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks an engine for searches and changes. Thread-safe; blocks for its answers. */
record Management(EngineLine line, WireFormat wire, StoredTasks tasks) {
  private static final Duration WITHOUT_PROGRESS = Duration.ofSeconds(30);
  private static final Backoff BETWEEN_LOOKS =
      new Backoff(Duration.ofMillis(5), Duration.ofMillis(500));

  JsonNode ask(ClientAction action, Map<String, ?> members) {
    Map<String, Object> all = new HashMap<>(members);
    all.put("action", action.name());
    return EngineLine.answer(line.askWithin(Operation.MANAGE, all));
  }

  /** Asks for a change that may be repeated. */
  JsonNode change(ClientAction action, Map<String, ?> members) {
    SendGuard.announce("changes tasks, queues or limits");
    try {
      return ask(action, members);
    } catch (EngineUnavailableException e) {
      throw new EngineUnavailableException(
          "the change may be made or not, also later; ask for it again. " + e.getMessage());
    }
  }

  static <T> Page<T> page(JsonNode answer, Function<JsonNode, T> read) {
    return new Page<>(
        answer.path("items").valueStream().map(read).toList(),
        answer.path("next").stringValue(null));
  }

  /** Reads a page of the records that the engine has written. */
  static <T> Page<T> page(JsonNode answer, Class<T> type) {
    return page(answer, item -> JsonMapper.shared().treeToValue(item, type));
  }

  static @Nullable Instant time(JsonNode text) {
    return text.isString() ? Instant.parse(text.asString()) : null;
  }

  Page<TaskStatus<?>> search(TaskQuery query) {
    return page(
        ask(
            ClientAction.SEARCH,
            Map.of(
                "filter",
                query.toString(),
                "limit",
                query.limit(),
                "after",
                Objects.toString(query.cursor(), ""))),
        json -> {
          TaskId<Object> id = TaskId.of(json.path("id").asString(""));
          return new ReportedStatus<>(id, json, wire)
              .completedBy(
                  () -> tasks.find(id).orElseThrow(() -> new NoSuchTaskException(id.toString())));
        });
  }

  TaskCount count(TaskQuery query) {
    JsonNode count = ask(ClientAction.COUNT, Map.of("filter", query.toString()));
    return JsonMapper.shared().treeToValue(count, TaskCount.class);
  }

  List<TaskStep> steps(TaskId<?> id) {
    List<TaskStep> steps = new ArrayList<>();
    for (String after = "0"; after != null; ) {
      Page<TaskStep> page =
          page(
              ask(ClientAction.STEPS, Map.of("id", id.toString(), "after", after)),
              Management::step);
      steps.addAll(page.items());
      after = page.next();
    }
    return List.copyOf(steps);
  }

  private static TaskStep step(JsonNode json) {
    return new TaskStep(
        json.path("name").asString(""),
        json.path("kind").asString(""),
        json.path("error").stringValue(null),
        json.path("child").isString() ? TaskId.of(json.path("child").asString()) : null,
        Instant.parse(json.path("startedAt").asString("")),
        time(json.path("endedAt")),
        json.path("state").stringValue(null));
  }

  /**
   * Repeats one request: the first begins the operation, and each answers with its progress.
   *
   * @param more further members of the request
   */
  BulkResult bulk(String action, TaskQuery query, Map<String, String> more) {
    if (query.namesPage()) {
      throw new IllegalArgumentException(
          "this changes all tasks that match, not one page; leave out limit and after, or change the tasks of a search one by one");
    }
    SendGuard.announce("changes the tasks of a query");
    String id = TaskIds.at(System.currentTimeMillis(), 7).toString();
    Map<String, String> request = new HashMap<>(more);
    request.putAll(Map.of("id", id, "bulk", action, "filter", query.toString()));
    try {
      JsonNode seen = ask(ClientAction.BULK, request);
      Deadline patience = Deadline.in(WITHOUT_PROGRESS);
      for (int looks = 1; seen.path("running").asBoolean(false); looks++) {
        if (patience.hasPassed()) {
          throw new EngineUnavailableException(
              "it waits for other operations, or for room in the store");
        }
        TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.after(looks).toNanos());
        JsonNode now = ask(ClientAction.BULK, request);
        patience = now.equals(seen) ? patience : Deadline.in(WITHOUT_PROGRESS);
        seen = now;
      }
      return result(id, seen);
    } catch (InterruptedException | EngineUnavailableException | BrokerUnavailableException e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new OutcomeUnknownException(
          "bulk operation %s may go on, which the console shows: %s".formatted(id, e.getMessage()),
          id,
          e);
    }
  }

  private static BulkResult result(String id, JsonNode ended) {
    long changed = ended.path("changed").asLong(0);
    if (ended.has("error")) {
      throw new WarrenException(
          "bulk operation %s has ended after %d tasks: %s"
              .formatted(id, changed, ended.path("error").asString("")));
    }
    Map<String, Long> skipped = new HashMap<>();
    ended.path("skipped").forEachEntry((reason, count) -> skipped.put(reason, count.asLong(0)));
    return new BulkResult(changed, skipped);
  }
}
