package dev.warren.engine.accept;

import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A task that a caller asks for; checked, but not submitted.
 *
 * @param task the name under which workers register it
 * @param queue one of the configured queues
 */
public record NewTask(
    String task,
    List<JsonNode> args,
    Map<String, JsonNode> kwargs,
    String queue,
    TaskOptions options) {

  /** All arguments. */
  Stream<JsonNode> values() {
    return Stream.concat(args.stream(), kwargs.values().stream());
  }

  /** Writes the arguments as JSON. */
  public Content content(JsonMapper json) {
    return new Content(json.writeValueAsString(args), json.writeValueAsString(kwargs));
  }

  /** Returns the row of this call, which is due now or at its eta. Each way to submit ends here. */
  public NewRow row(UUID id, Instant now, JsonMapper json) {
    Content content = content(json);
    return NewRow.due(
        StoredTask.submitted(id, task, queue, options, now, null),
        content.args(),
        content.kwargs());
  }

  /** This task with each argument changed. */
  public NewTask with(UnaryOperator<JsonNode> change) {
    Map<String, JsonNode> named = new LinkedHashMap<>(kwargs);
    named.replaceAll((name, value) -> change.apply(value));
    return new NewTask(task, args.stream().map(change).toList(), named, queue, options);
  }

  /** This task with the arguments of a body. */
  public NewTask calling(JsonNode body) {
    Map<String, JsonNode> named = new LinkedHashMap<>();
    body.path("kwargs").forEachEntry(named::put);
    return new NewTask(
        task,
        body.path("args").isArray() ? List.copyOf(body.path("args").values()) : args,
        named,
        queue,
        options);
  }

  public NewTask withOptions(TaskOptions others) {
    return new NewTask(task, args, kwargs, queue, others);
  }
}
