package dev.warren.producer.web.openapi;

import dev.warren.WarrenSettings;
import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.api.QueriesApi.ArgumentsView;
import dev.warren.engine.api.TaskView;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.SchemaNames;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.NumberSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The schemas and members that depend on settings, or that no Java class describes. */
final class OpenApiSchemas {

  private OpenApiSchemas() {}

  static void addTo(Components components, WarrenSettings settings) {
    components.addSchemas(SchemaNames.PROBLEM, problem()).addSchemas(SchemaNames.ITEM, item());
    for (String body :
        List.of("NewTask", "ChangedTask", "NewGroup", "NewGroupHead", "NewSchedule")) {
      named(components, body).addProperty("queue", queue(settings));
    }
    property(named(components, "NewTaskOptions"), "labels")
        .additionalProperties(new StringSchema().minLength(1).maxLength(200));
    OpenApiSchedules.addTo(components);
    addFields(named(components, "Reason"));
    components.getSchemas().remove("SseEmitter"); // from a signature; no answer has one
    named(components, ArgumentsView.class.getSimpleName()) // raw JSON in a String
        .addProperty("args", orText(new ArraySchema().items(any())))
        .addProperty("kwargs", orText(new ObjectSchema().additionalProperties(true)));
  }

  /** The arguments of another program's task are texts. */
  private static Schema<?> orText(Schema<?> value) {
    return new Schema<>().addOneOfItem(value).addOneOfItem(new StringSchema());
  }

  /** The members that only some reasons have. */
  private static void addFields(Schema<?> reason) {
    for (String time : List.of("finishedAt", "dueAt", "since", "until", "expectedStart")) {
      reason.addProperty(time, new StringSchema().format("date-time"));
    }
    for (String text :
        List.of(
            "state", "worker", "error", "by", "reason", "signal", "step", "key", "limit", "task")) {
      reason.addProperty(text, new StringSchema());
    }
    for (String seconds : List.of("runningFor", "workerSilentFor", "perSecond")) {
      reason.addProperty(seconds, new NumberSchema());
    }
    for (String count :
        List.of(
            "size",
            "maxLength",
            "ahead",
            "workersAsked",
            "busy",
            "slots",
            "admitted",
            "children")) {
      reason.addProperty(count, new IntegerSchema().format("int64"));
    }
    reason.addProperty("signals", new ArraySchema().items(new StringSchema()));
    reason.addProperty("laterSteps", new ArraySchema().items(new StringSchema()));
    reason.addProperty("progress", any());
    reason.addProperty("longest", new ArraySchema().items(any()));
  }

  static Schema<?> named(Components components, String name) {
    return Objects.requireNonNull(components.getSchemas().get(name), name);
  }

  static Schema<?> property(Schema<?> schema, String name) {
    Map<String, ?> properties = schema.getProperties();
    return (Schema<?>) Objects.requireNonNull(properties.get(name), name);
  }

  static Schema<?> ref(String name) {
    return new Schema<>().$ref(name);
  }

  static Schema<?> any() {
    return new Schema<>();
  }

  private static Schema<?> item() {
    return new ObjectSchema()
        .addProperty("index", integer(0, GroupsApi.MAX_ITEMS - 1))
        .addProperty(
            "state", words("PENDING", "SUCCEEDED", "FAILED", "REVOKED", "EXPIRED", "REMOVED"))
        .addProperty("result", any().description("there only if it has succeeded"))
        .addProperty("error", ref(TaskView.ErrorView.class.getSimpleName()))
        .addRequiredItem("index")
        .addRequiredItem("state");
  }

  /** The members that all problems have. A problem may have more. */
  private static Schema<?> problem() {
    return new ObjectSchema()
        .description("RFC 9457: Problem Details for HTTP APIs")
        .addProperty(
            "type",
            words(Arrays.stream(Problem.values()).map(Problem::type).toArray(String[]::new))
                .description("which kind of problem; decide by this, it never changes"))
        .addProperty("title", new StringSchema())
        .addProperty("status", new IntegerSchema())
        .addProperty("detail", new StringSchema().description("what is wrong this time"))
        .addProperty("errors", new ArraySchema().items(fieldError()))
        .addProperty("parameter", new StringSchema().description("the one that is wrong"))
        .addProperty("position", new IntegerSchema().description("of the fault in a search"))
        .addProperty("retriedAs", new StringSchema().format("uuid"))
        .addProperty("reason", new StringSchema())
        .addProperty("schema", any().description("what the value of a signal must fit"))
        .addProperty("line", new IntegerSchema())
        .addProperty("column", new IntegerSchema())
        .addProperty("itemsRead", new IntegerSchema().description("items before the fault"))
        .addProperty("maxItems", new IntegerSchema())
        .addProperty("maxBytes", new IntegerSchema().format("int64"))
        .addProperty("maxLength", new IntegerSchema())
        .addProperty("queue", new StringSchema())
        .addProperty("id", new StringSchema().format("uuid"))
        .addProperty("group", new StringSchema().format("uuid"))
        .addProperty("schedule", new StringSchema())
        .addProperty("worker", new StringSchema())
        .addProperty("state", new StringSchema())
        .addProperty("key", new StringSchema())
        .addProperty("scope", new StringSchema().description("the one that is missing"))
        .addProperty("requeued", new IntegerSchema())
        .addProperty("left", new IntegerSchema().format("int64"))
        .addProperty("traceId", new StringSchema().description("is in the producer's log"))
        .addRequiredItem("type")
        .addRequiredItem("title")
        .addRequiredItem("status")
        .additionalProperties(true);
  }

  private static Schema<?> fieldError() {
    return new ObjectSchema()
        .addProperty("pointer", new StringSchema().description("a JSON pointer into the body"))
        .addProperty("detail", new StringSchema())
        .addRequiredItem("pointer")
        .addRequiredItem("detail");
  }

  private static Schema<?> queue(WarrenSettings settings) {
    return words(settings.queues().keySet().toArray(new String[0]))
        .description("Default: " + settings.defaultQueue());
  }

  private static Schema<?> integer(int least, int most) {
    return new IntegerSchema().minimum(BigDecimal.valueOf(least)).maximum(BigDecimal.valueOf(most));
  }

  static Schema<?> words(String... words) {
    StringSchema schema = new StringSchema();
    Arrays.stream(words).forEach(schema::addEnumItem);
    return schema;
  }
}
