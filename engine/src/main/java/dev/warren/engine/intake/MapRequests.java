package dev.warren.engine.intake;

import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.group.GroupItems;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.TaskGroup;
import dev.warren.wire.MapVerb;
import dev.warren.wire.TraceHeaders;
import java.util.List;
import java.util.Map;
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
record MapRequests(GroupsApi groups, OfferRules rules, RequestAudit audit) {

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
              key(request).flatMap(groups::holder).map(MapRequests::named).orElse(Map.of()));
      case ADD -> Optional.of(Map.of("chunkSize", add(id, request)));
      case RETRY -> {
        var at = new GroupsApi.RetryProgress(index(request, "items"), index(request, "next"), null);
        yield groups
            .find(ClientRequests.id(request.path("source")))
            .map(source -> groups.retryNextPage(source, id, at, true));
      }
      case SEAL ->
          Optional.of(named(groups.seal(id, index(request, "items"), key(request).orElse(null))));
      case STATUS -> groups.find(id).map(TaskGroup::status);
      case RESULTS -> results(id, index(request, "from"));
      case CANCEL ->
          groups
              .find(id)
              .map(group -> Map.of("unfinished", groups.cancel(audit.caller(from), group) > 0));
    };
  }

  private int add(UUID id, JsonNode request) {
    if (!(request.path("call").deepCopy() instanceof ObjectNode call)) {
      throw new IllegalArgumentException("a map needs a call");
    }
    String trace = TraceHeaders.valid(call.path(TraceHeaders.PARENT).asString(""));
    rules.prepare(call);
    call.without(List.of(TraceHeaders.PARENT, "args", "kwargs"))
        .put("star", request.path("star").asBoolean(false))
        .put("chunkSize", request.path("chunkSize").asInt(0));
    return groups.addPage(
        id, call, trace, index(request, "first"), request.path("items").valueStream().toList());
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
        .map(key ->
            Idempotency.ofMap(
                    key,
                    request.path("fingerprint").asString(""),
                    request.path("arguments").asString(""),
                    CallerContext.of(request.path("options")))
                .withIdentities(
                    request.path("itemsIdentity").asString(""),
                    request.path("argumentsIdentity").asString("")));
  }

  /** Sums up the parts only at the end, where a group that is gone has no parts either. */
  private Optional<?> results(UUID id, int from) {
    GroupItems.Page<String> page = groups.outcomes(id, from);
    return page.isLast() && groups.find(id).isEmpty()
        ? Optional.empty()
        : Optional.of(
            Map.of(
                "outcomes",
                new RawValue("[" + String.join(",", page.items()) + "]"),
                "last",
                page.isLast()));
  }
}
