package dev.warren.engine.intake;

import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.KeyLimits;
import dev.warren.engine.flow.LimitBody;
import dev.warren.engine.flow.Limits;
import dev.warren.engine.request.RequestBinder;
import dev.warren.wire.codec.OneLine;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What clients do with limits. Thread-safe; blocks for the database. */
record LimitActions(
    Limits limits,
    KeyLimits keys,
    FlowReads reads,
    RequestBinder binder,
    RequestAudit audit,
    Clock clock) {

  Object find(JsonNode request) {
    Stream<?> found =
        request.has("key")
            ? keys
                .find(ClientActions.text(request, "name"), ClientActions.text(request, "key"))
                .stream()
            : reads.uses(clock.instant()).entrySet().stream()
                .map(one -> report(one.getKey(), one.getValue()));
    return ClientActions.page(found.map(JsonMapper.shared()::<JsonNode>valueToTree).toList(), null);
  }

  private static Map<String, Object> report(String name, FlowReads.Use use) {
    return Map.of(
        "name",
        name,
        "total",
        use.limit().total(),
        "perKey",
        use.limit().perKey(),
        "admitted",
        use.admitted(),
        "waiting",
        use.waiting());
  }

  Object put(Recipient from, JsonNode request) {
    String name = ClientActions.text(request, "name");
    String key = ClientActions.text(request, "key");
    JsonNode limit = request.path("limit");
    if (!request.has("key")) {
      limits.put(name, LimitBody.read(name, limit, binder));
    } else if (!keys.put(name, key, LimitBody.readOfKey(key, limit, binder))) {
      throw new IllegalArgumentException(
          "no limit has the name '%s'; put the limit first, or set warren.limits.%1$s"
              .formatted(OneLine.of(name)));
    }
    audit.changed(from, "limit.put", name, (key.isEmpty() ? "" : "key " + key + " ") + limit);
    return Map.of();
  }

  Object delete(Recipient from, JsonNode request) {
    String name = ClientActions.text(request, "name");
    String key = ClientActions.text(request, "key");
    boolean existed = request.has("key") ? keys.delete(name, key) : limits.delete(name);
    if (existed) {
      audit.changed(from, "limit.delete", name, key.isEmpty() ? "" : "key " + key);
    }
    return Map.of("existed", existed);
  }
}
