package dev.warren.producer.web.openapi;

import dev.warren.producer.web.SchemaNames;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The schema of a schedule in answers, which is JSON in Java, too. */
final class OpenApiSchedules {

  private static final List<String> NULLABLE =
      List.of("except", "dialect", "start", "end", "limit", "pauseAfterFailures");

  private OpenApiSchedules() {}

  static void addTo(Components components) {
    Schema<?> definition =
        AnnotationsUtils.clone(OpenApiSchemas.named(components, "NewSchedule"), true);
    components.addSchemas(SchemaNames.SCHEDULE, schedule(definition));
    Schema<?> request = OpenApiSchemas.named(components, "NewSchedule");
    for (String name : definition.getProperties().keySet()) {
      if (!request.getProperties().containsKey(name)) {
        request.addProperty(
            name,
            new Schema<>().description("changes nothing; a view can be sent back").readOnly(true));
      }
    }
  }

  /** A definition with all its defaults, and the state of the schedule. */
  private static Schema<?> schedule(Schema<?> schema) {
    Map<String, ?> fields = schema.getProperties();
    fields.keySet().removeAll(Set.of("id", "n")); // only for a preview
    schema.setAdditionalProperties(null);
    schema.setRequired(List.copyOf(fields.keySet()));
    NULLABLE.forEach(name -> OpenApiViews.orNull(schema, name));
    for (String name : List.of("args", "kwargs")) { // null without the scope read-args
      schema.addProperty(name, new Schema<>().description("null without the scope read-args"));
    }
    add(schema, "id", new StringSchema());
    add(schema, "status", OpenApiSchemas.words("ACTIVE", "PAUSED", "DONE"));
    add(schema, "note", nullable(new StringSchema().description("why it is paused")));
    add(schema, "health", OpenApiSchemas.words("OK", "FAILING", "STALLED"));
    add(schema, "problem", nullable(new StringSchema().description("why its health is not OK")));
    add(schema, "warnings", new ArraySchema().items(new StringSchema()));
    add(schema, "nextTick", nullable(timestamp()));
    add(schema, "nextAt", nullable(timestamp().description("nextTick with its jitter")));
    add(schema, "lastTick", nullable(timestamp().description("the latest tick that fired")));
    add(schema, "fired", new IntegerSchema());
    add(schema, "lastRun", new Schema<>().description("a RunView, or null"));
    add(schema, "origin", OpenApiSchemas.words("rest", "code"));
    add(schema, "differs", new ArraySchema().items(new StringSchema()));
    add(schema, "orphaned", new BooleanSchema());
    add(schema, "words", nullable(new StringSchema()));
    add(schema, "createdAt", timestamp());
    add(schema, "updatedAt", timestamp());
    return schema.addProperty("redacted", new BooleanSchema());
  }

  private static void add(Schema<?> schema, String name, Schema<?> field) {
    schema.addProperty(name, field).addRequiredItem(name);
  }

  private static Schema<?> nullable(Schema<?> schema) {
    schema.addType(schema.getType());
    schema.addType("null");
    return schema;
  }

  private static Schema<?> timestamp() {
    return new StringSchema().format("date-time");
  }
}
