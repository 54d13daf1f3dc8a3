package dev.warren.engine.intake;

import dev.warren.WarrenException.EncodingException;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.group.GroupItems;
import dev.warren.engine.group.GroupLifecycle;
import dev.warren.engine.group.Groups;
import dev.warren.engine.group.NewGroup;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.MapVerb;
import dev.warren.wire.TraceHeaders;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Answers the requests about stored maps, which are groups that a client uploads page by page.
 * Thread-safe; blocks for the database.
 */
@NullMarked
record MapRequests(
    Heads heads,
    Groups groups,
    GroupLifecycle lifecycle,
    QueryStore store,
    Cancellations cancellations,
    RequestAudit audit,
    Clock clock) {

  /** Applies the rules of a posted group to the call of a map. */
  record Heads(TaskReader reader, RequestBinder binder, OfferRules rules) {
    NewGroup read(JsonNode request) {
      if (!(request.path("call").deepCopy() instanceof ObjectNode call)) {
        throw new IllegalArgumentException("a map needs a call");
      }
      String trace = TraceHeaders.valid(call.path(TraceHeaders.PARENT).asString(""));
      call.remove(TraceHeaders.PARENT);
      rules.prepare(call);
      FieldErrors errors = new FieldErrors();
      NewTaskBody body = binder.bind(call, NewTaskBody.class, errors);
      String task = TaskReader.itemsTask(body.task(), errors);
      String queue = reader.queue(body.queue(), errors);
      TaskOptions options = reader.options(task, body.options(), errors).tracedBy(trace);
      int given = request.path("chunkSize").asInt(0);
      if (given < 1 || given > NewGroup.MAX_CHUNK) {
        errors.add("/chunkSize", "must be an integer from 1 to " + NewGroup.MAX_CHUNK);
      }
      int chunkSize = NewGroup.chunkSize(given, options, errors);
      errors.raise();
      return new NewGroup(task, queue, options, request.path("star").asBoolean(false), chunkSize);
    }
  }

  /**
   * Returns the answer; empty if the store has no such map.
   *
   * @throws IllegalArgumentException or a {@link dev.warren.wire.RefusalException}, if it is
   *     refused
   */
  Optional<?> answer(Recipient from, JsonNode request) {
    UUID id = ClientRequests.id(request.path("id"));
    return switch (MapVerb.valueOf(request.path("verb").asString(""))) {
      case FIND ->
          Optional.of(
              key(request).flatMap(lifecycle::holder).map(MapRequests::named).orElse(Map.of()));
      case ADD -> {
        NewGroup group = heads.read(request);
        add(id, group, index(request, "first"), request.path("items").valueStream().toList());
        yield Optional.of(Map.of("chunkSize", group.chunkSize()));
      }
      case COPY ->
          store
              .findGroup(ClientRequests.id(request.path("source")))
              .map(source -> copy(source, id, request));
      case SEAL ->
          Optional.of(
              named(
                  lifecycle.sealPages(
                      id,
                      index(request, "items"),
                      key(request).orElse(null),
                      DatabaseTime.micros(clock.instant()))));
      case STATUS -> store.findGroup(id).map(TaskGroup::status);
      case RESULTS -> results(id, index(request, "from"));
      case CANCEL -> store.findGroup(id).map(group -> cancel(from, group));
    };
  }

  private static Map<String, String> named(UUID id) {
    return Map.of("id", id.toString());
  }

  private static int index(JsonNode request, String member) {
    return Math.max(0, request.path(member).asInt(0));
  }

  /** A key of the REST API begins with its caller. */
  private static Optional<Idempotency> key(JsonNode request) {
    return Optional.of(request.path("key").asString(""))
        .filter(key -> !key.isEmpty())
        .map(Idempotency::ofMap);
  }

  private void add(UUID id, NewGroup group, int first, List<JsonNode> items) {
    if (group.star() && !items.stream().allMatch(JsonNode::isArray)) {
      throw new IllegalArgumentException("each item must be a list of arguments");
    }
    try {
      groups.add(id, group, first, items);
    } catch (NotAcceptedException e) {
      throw new IllegalArgumentException(
          e.getMessage() + "; each chunk of a map counts, so give a larger chunk size", e);
    } catch (EncodingException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private Object copy(TaskGroup source, UUID id, JsonNode request) {
    if (!source.isFinished()) {
      throw new IllegalArgumentException(
          "map %s has not finished; await or cancel it first".formatted(source.id()));
    }
    StoredTask part = store.parts(source.id(), 0, 1).stream().findFirst().orElse(null);
    NewGroup group =
        new NewGroup(
            source.task(),
            source.queue(),
            part == null ? TaskOptions.NONE : Resubmission.untimed(part.options(), TaskOrigin.CALL),
            part != null && Objects.requireNonNull(part.part()).star(),
            source.chunkSize());
    GroupItems.Page<JsonNode> failed =
        new GroupItems(store).failed(source.id(), index(request, "from"));
    int first = index(request, "first");
    add(id, group, first, failed.items());
    return Map.of(
        "items", first + failed.items().size(), "next", failed.isLast() ? -1 : failed.next());
  }

  /** Sums up the parts only at the end, where a group that is gone has no parts either. */
  private Optional<?> results(UUID id, int from) {
    GroupItems.Page<String> page = new GroupItems(store).outcomes(id, from);
    return page.isLast() && store.findGroup(id).isEmpty()
        ? Optional.empty()
        : Optional.of(
            Map.of(
                "outcomes",
                new RawValue("[" + String.join(",", page.items()) + "]"),
                "last",
                page.isLast()));
  }

  private Object cancel(Recipient by, TaskGroup group) {
    if (!group.isFinished()) {
      cancellations.cancelGroup(group.id());
      audit.changed(by, "group.cancel", group.id(), "");
    }
    return Map.of("unfinished", !group.isFinished());
  }
}
