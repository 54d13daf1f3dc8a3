package dev.warren.it.released;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * What an OpenAPI document promises to a caller, and what it demands of one. Both are named by
 * their place, as in {@code POST /api/v1/tasks request application/json: .options.priority}, so the
 * names of schemas and of path variables do not count.
 */
final class RestContract {

  private final JsonNode document;

  /** Operations, parameters, members, types and constants. */
  private final Set<String> offered = new TreeSet<>();

  /** What a request must have, with the operation or object that must have it. */
  private final Map<String, String> demanded = new TreeMap<>();

  RestContract(JsonNode document) {
    this.document = document;
    for (var path : document.path("paths").properties()) {
      String route = path.getKey().replaceAll("\\{[^}]*}", "{}");
      path.getValue()
          .forEachEntry((method, operation) ->
              addOperation(method.toUpperCase(Locale.ROOT) + " " + route, operation));
    }
  }

  /** Returns what a caller that was written against this contract trips over in a later one. */
  List<String> breaksIn(RestContract later) {
    List<String> breaks = new ArrayList<>();
    offered.stream()
        .filter(one -> !later.offered.contains(one))
        .forEach(one -> breaks.add("gone: " + one));
    later.demanded.forEach((one, owner) -> {
      if (offered.contains(owner) && !demanded.containsKey(one)) {
        breaks.add("required now: " + one);
      }
    });
    return breaks;
  }

  private void addOperation(String name, JsonNode operation) {
    offered.add(name);
    for (JsonNode reference : operation.path("parameters")) {
      JsonNode parameter = resolved(reference);
      String in = parameter.path("in").asString();
      if (!in.equals("path")) {
        String place = name + " " + in + " " + parameter.path("name").asString();
        offered.add(place);
        if (parameter.path("required").asBoolean(false)) {
          demanded.put(place, name);
        }
      }
    }
    JsonNode request = resolved(operation.path("requestBody"));
    if (request.path("required").asBoolean(false)) {
      demanded.put(name + " request", name);
    }
    addBodies(name + " request", request, true);
    for (var answer : operation.path("responses").properties()) {
      if (answer.getKey().startsWith("2")) {
        addBodies(name + " answer " + answer.getKey(), resolved(answer.getValue()), false);
      }
    }
  }

  private void addBodies(String place, JsonNode message, boolean isRequest) {
    for (var body : message.path("content").properties()) {
      addSchema(
          place + " " + body.getKey() + ": ", body.getValue().path("schema"), isRequest, Set.of());
    }
  }

  private void addSchema(String place, JsonNode reference, boolean isRequest, Set<String> around) {
    Set<String> open = new HashSet<>(around);
    if (!reference.isObject()
        || (reference.has("$ref") && !open.add(reference.path("$ref").asString()))) {
      return; // no schema, or one that contains itself
    }
    JsonNode schema = resolved(reference);
    offered.add(place);
    JsonNode type = schema.path("type");
    for (JsonNode one : type.isString() ? List.of(type) : type) {
      if (isRequest || !one.asString().equals("null")) { // an answer may cease to be null
        offered.add(place + " is " + one.asString());
      }
    }
    schema
        .path("enum")
        .valueStream()
        .filter(value -> !value.isNull())
        .forEach(value -> offered.add(place + " = " + value));
    if (isRequest) {
      schema
          .path("required")
          .forEach(member -> demanded.put(place + "." + member.asString(), place + " is object"));
    }
    schema
        .path("properties")
        .forEachEntry((name, member) -> addSchema(place + "." + name, member, isRequest, open));
    addSchema(place + "[]", schema.path("items"), isRequest, open);
    addSchema(place + ".*", schema.path("additionalProperties"), isRequest, open);
    for (String choice : List.of("allOf", "anyOf", "oneOf")) {
      schema.path(choice).forEach(part -> addSchema(place, part, isRequest, open));
    }
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref")
        ? resolved(document.at(node.path("$ref").asString().substring(1)))
        : node;
  }
}
