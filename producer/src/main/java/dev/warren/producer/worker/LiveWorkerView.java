package dev.warren.producer.worker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a worker answers about itself now.
 *
 * @param running tasks that run
 * @param reserved tasks that wait in the worker
 * @param tasks names of the tasks that it knows
 * @param settings its settings by name; no secrets
 * @param commands the commands that it obeys, of those that the API can send
 */
public record LiveWorkerView(
    List<HeldTaskView> running,
    List<HeldTaskView> reserved,
    List<String> tasks,
    Map<String, Object> settings,
    List<String> commands) {

  /** A setting of Warren's workers. Celery's workers obey all commands. */
  private static final String ALLOW = "warren.worker.control.allow";

  private static final double MILLIS = 1_000;
  private static final int LONGEST_ARGS = 100;

  /**
   * A task that a worker holds.
   *
   * @param args the beginning of its arguments; missing without the scope {@code read-args}
   * @param startedAt null while it waits
   */
  public record HeldTaskView(
      String id,
      String task,
      @Nullable String queue,
      @JsonInclude(Include.NON_NULL) @Nullable String args,
      @Nullable Instant startedAt) {}

  /** The view of the answers to Celery's commands. */
  static LiveWorkerView of(
      JsonNode active,
      JsonNode reserved,
      JsonNode registered,
      JsonNode settings,
      boolean isWithArgs) {
    List<String> allowed = texts(settings.path(ALLOW));
    boolean isAll = !settings.has(ALLOW) || allowed.contains("*");
    return new LiveWorkerView(
        tasks(active, isWithArgs),
        tasks(reserved, isWithArgs),
        // Celery adds the options of a task: "add [rate_limit=10/m]".
        texts(registered).stream().map(name -> name.replaceFirst(" \\[.*", "")).toList(),
        named(settings),
        Stream.of(WorkerCommandBody.COMMANDS.split("\\|"))
            .filter(one -> isAll || allowed.contains(one))
            .toList());
  }

  private static Map<String, Object> named(JsonNode settings) {
    Map<String, Object> named = new LinkedHashMap<>();
    settings.properties().forEach(one -> named.put(one.getKey(), one.getValue()));
    return named;
  }

  private static String args(JsonNode task) {
    String text = task.path("args") + " " + task.path("kwargs");
    return text.length() <= LONGEST_ARGS ? text : text.substring(0, LONGEST_ARGS) + "…";
  }

  private static List<HeldTaskView> tasks(JsonNode tasks, boolean isWithArgs) {
    List<HeldTaskView> views = new ArrayList<>();
    for (JsonNode task : tasks) {
      double started = task.path("time_start").asDouble(0);
      views.add(
          new HeldTaskView(
              task.path("id").asString(""),
              task.path("name").asString(""),
              task.path("delivery_info").path("routing_key").asString(null),
              isWithArgs ? args(task) : null,
              started > 0 ? Instant.ofEpochMilli((long) (started * MILLIS)) : null));
    }
    return views;
  }

  private static List<String> texts(JsonNode list) {
    return list.valueStream().map(one -> one.asString("")).toList();
  }
}
