package dev.warren.it.rest;

import com.networknt.schema.Error;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The OpenAPI document of a running producer, and whether an answer is as it says. */
final class ApiDocument {

  private static final String URI = "urn:warren:api";
  private static final String PROBLEM = "application/problem+json";
  private static final String LINES = "application/x-ndjson";
  private static final JsonMapper JSON = new JsonMapper();

  private final JsonNode root;
  private final SchemaRegistry schemas;

  /** One that the document tells of. */
  record Operation(String method, String path, JsonNode node) {}

  ApiDocument(String json) {
    this.root = JSON.readTree(json);
    closeObjects(root.at("/components/schemas"));
    this.schemas =
        SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            registry -> registry.schemas(Map.of(URI, JSON.writeValueAsString(root))));
  }

  /** A member that the document does not name is a fault, too, as it is for a strict client. */
  private static void closeObjects(JsonNode schema) {
    if (schema instanceof ObjectNode object
        && object.path("properties").isObject()
        && object.path("type").asString("").equals("object")) {
      object.put("additionalProperties", false);
    }
    schema.forEach(ApiDocument::closeObjects);
  }

  List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    root.path("paths")
        .forEachEntry((path, methods) ->
            methods.forEachEntry((method, node) ->
                operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, node))));
    return operations;
  }

  /** A schema, with its reference followed. */
  JsonNode resolve(JsonNode schema) {
    JsonNode reference = schema.path("$ref");
    return reference.isString() ? root.at(reference.asString().substring(1)) : schema;
  }

  /** What is wrong with an answer; null if nothing is. */
  @Nullable String fault(Operation operation, int status, String contentType, String body) {
    JsonNode response = operation.node.path("responses").path(Integer.toString(status));
    if (status == 500 || response.isMissingNode()) {
      return "status " + status;
    }
    if (contentType.isEmpty() && body.isEmpty() && !response.has("content")) {
      return null;
    }
    String type = contentType.replaceFirst(";.*", "");
    JsonNode schema = response.path("content").path(type).path("schema");
    if (schema.isMissingNode()) {
      return "content type '" + contentType + "' of status " + status;
    }
    if (type.equals(LINES)) {
      return body.lines()
          .filter(line -> !line.isBlank())
          .map(line -> invalid(schema, line))
          .filter(fault -> fault != null)
          .findFirst()
          .orElse(null);
    }
    if (type.equals(PROBLEM) && !declares(response, body)) {
      return "problem type of status " + status;
    }
    return type.endsWith("json") ? invalid(schema, body) : null;
  }

  /** A response describes each problem as {@code slug: title}. */
  private static boolean declares(JsonNode response, String body) {
    String type = read(body).path("type").asString("").replaceFirst(".*:", "");
    return ("; " + response.path("description").asString()).contains("; " + type + ": ");
  }

  private @Nullable String invalid(JsonNode schema, String body) {
    JsonNode value = read(body);
    if (value.isMissingNode()) {
      return "body is not JSON";
    }
    if (schema.path("type").asString("").equals("array")) {
      for (JsonNode item : value) {
        String fault = invalid(schema.path("items"), item.toString());
        if (fault != null) {
          return fault;
        }
      }
      return value.isArray() ? null : "body is no array";
    }
    String reference = schema.path("$ref").asString();
    List<Error> errors = schemas.getSchema(SchemaLocation.of(URI + reference)).validate(value);
    return errors.isEmpty() ? null : "body: " + errors;
  }

  static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException e) {
      return JSON.missingNode();
    }
  }
}
