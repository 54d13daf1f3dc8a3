package dev.warren.client.submit;

import dev.warren.ProcessPoolSettings;
import dev.warren.TaskCall;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.process.ProcessOrders;
import dev.warren.wire.WireFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;

/** The settings that a pool passes to its worker processes. */
public final class PoolProcesses {

  /**
   * A short drain timeout is enough: when a process is asked to stop, only cancelled tasks may
   * still run.
   */
  private static final String DRAIN = "PT5S";

  /** All processes know the same tasks, so no other process could run an unknown task. */
  private static final String UNKNOWN_TASK_TTL = "PT0S";

  private PoolProcesses() {}

  /**
   * Returns the settings for processes that consume from a queue.
   *
   * @param application the settings of the caller's application, which the pool's own override
   * @param connection how they reach their tasks
   * @throws EncodingException if the initializer's arguments cannot be written as JSON
   */
  public static ProcessOrders orders(
      PoolContext warren,
      String queue,
      ProcessPoolSettings pool,
      ProcessOrders application,
      Map<String, String> connection) {
    WarrenSettings settings = warren.settings();
    TaskCall<?> initializer = pool.initializer();
    Map<String, String> all = new LinkedHashMap<>(application.properties());
    all.putAll(connection);
    WireFormat wire = warren.wireOf(queue);
    all.put("warren.max-message-bytes", String.valueOf(wire.maxMessageBytes()));
    all.put("warren.publish-timeout", settings.publishTimeout().toString());
    all.put("warren.confirm-timeout", settings.confirmTimeout().toString());
    all.put("warren.worker.enabled", "true");
    all.put("warren.worker.queue", queue);
    all.put("warren.worker.concurrency", "1");
    all.put("warren.worker.drain-timeout", DRAIN);
    all.put("warren.worker.unknown-task-ttl", UNKNOWN_TASK_TTL);
    all.put("warren.worker.declare-schedules", "false"); // nobody else may use this queue
    all.put("logging.level.dev.warren", "WARN"); // this process logs their start and end
    // Also set empty values, so that the processes do not inherit those of this process.
    all.put("warren.worker.name", "");
    all.put("warren.worker.ready-file", "");
    all.put("warren.worker.management.port", "");
    all.put("warren.worker.max-tasks", Objects.toString(pool.maxTasksPerChild(), ""));
    all.put("warren.worker.initializer", initializer == null ? "" : initializer.task().name());
    all.put("warren.worker.initializer-args", initializer == null ? "" : args(warren, initializer));
    List<String> sources = pool.taskClasses().stream().map(Class::getName).toList();
    return new ProcessOrders(all, Map.of(), sources, application.defaults());
  }

  private static String args(PoolContext warren, TaskCall<?> initializer) {
    try {
      return warren.wire().mapper().writeValueAsString(Messages.args(initializer));
    } catch (JacksonException e) {
      throw new EncodingException(
          "the arguments of the initializer " + initializer + " are no JSON: " + e.getMessage(), e);
    }
  }
}
