package dev.warren.producer.queue;

import dev.warren.engine.api.WorkersApi;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The parameters of a task.
 *
 * @param worker the worker that has described them; null if none has
 * @param queues the queues of that worker
 * @param parameters in their order; null if no worker has described them
 */
public record TaskParametersView(
    String task,
    @Nullable String worker,
    List<String> queues,
    @Nullable List<ParameterView> parameters) {

  /**
   * A parameter.
   *
   * @param kind {@code required}, {@code optional}, {@code rest} for all further positional
   *     arguments, or {@code keywords} for all other keyword arguments
   * @param schema the JSON Schema of its argument; for {@code rest}, of each one
   */
  public record ParameterView(String name, String kind, Object schema) {}

  static TaskParametersView of(String task, WorkersApi.Worker worker, JsonNode answer) {
    return new TaskParametersView(
        task,
        worker.name(),
        worker.queues().stream().map(WorkersApi.QueueShareView::name).toList(),
        answer
            .valueStream()
            .map(one ->
                new ParameterView(
                    one.path("name").asString(""),
                    one.path("kind").asString(""),
                    one.path("schema")))
            .toList());
  }
}
