package dev.warren.engine.intake;

import static dev.warren.engine.intake.ClientActions.text;

import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.LimitsApi;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Translates what clients do with limits. Thread-safe; blocks for the database. */
record LimitActions(LimitsApi limits) {

  Object find(JsonNode request) {
    Stream<?> found =
        request.has("key")
            ? limits.findKey(text(request, "name"), text(request, "key")).stream()
            : limits.list().stream().map(LimitActions::report);
    return ClientActions.page(found.map(JsonMapper.shared()::<JsonNode>valueToTree).toList(), null);
  }

  private static Map<String, Object> report(LimitsApi.LimitView limit) {
    return Map.of(
        "name",
        limit.name(),
        "total",
        limit.total(),
        "perKey",
        Objects.<Object>requireNonNullElse(limit.perKey(), Map.of()),
        "admitted",
        limit.admitted(),
        "waiting",
        limit.waiting());
  }

  Object put(ApiCaller by, JsonNode request) {
    if (request.has("key")) {
      limits.putKey(by, text(request, "name"), text(request, "key"), request.path("limit"));
    } else {
      limits.put(by, text(request, "name"), request.path("limit"));
    }
    return Map.of();
  }

  Object delete(ApiCaller by, JsonNode request) {
    String name = text(request, "name");
    return Map.of(
        "existed",
        request.has("key")
            ? limits.deleteKey(by, name, text(request, "key"))
            : limits.delete(by, name));
  }
}
