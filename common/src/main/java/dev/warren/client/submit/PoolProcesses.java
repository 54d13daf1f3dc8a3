package dev.warren.client.submit;

import dev.warren.ProcessPoolSettings;
import dev.warren.TaskCall;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.process.LocalWorkers;
import dev.warren.process.OwnProcesses;
import dev.warren.process.ProcessOrders;
import dev.warren.process.WorkerProcessPool;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;

/** The settings that a pool passes to its worker processes. */
final class PoolProcesses {

  /**
   * A short drain timeout is enough: when a process is asked to stop, only cancelled tasks may
   * still run.
   */
  private static final String DRAIN = "5s";

  /** All processes know the same tasks, so no other process could run an unknown task. */
  private static final String UNKNOWN_TASK_TTL = "0s";

  private PoolProcesses() {}

  /**
   * Prepares the processes of a pool. On RabbitMQ each is a worker. They cannot reach a broker in
   * this process, so there they are the children of one worker.
   *
   * @param unfinished returns the number of unfinished tasks
   */
  static OwnProcesses prepare(
      ClientContext warren,
      String queue,
      ProcessPoolSettings pool,
      IntSupplier unfinished,
      WorkerProcessPool.Listener listener) {
    ProcessOrders orders = orders(warren, queue, pool);
    if (warren.broker().inProcess() == null) {
      return new WorkerProcessPool(pool, orders, unfinished, listener);
    }
    return LocalWorkers.load()
        .prepare(
            new LocalWorkers.Pool(
                warren.broker(), warren.wire(), queue, pool, orders, warren.belongsToSpring()),
            listener);
  }

  /**
   * Returns the settings for processes that consume from a queue.
   *
   * @throws EncodingException if the initializer's arguments cannot be written as JSON
   */
  static ProcessOrders orders(ClientContext warren, String queue, ProcessPoolSettings pool) {
    WarrenSettings settings = warren.broker().settings();
    TaskCall<?> initializer = pool.initializer();
    Map<String, String> all = new LinkedHashMap<>();
    if (warren.broker().inProcess() != null) {
      all.put("warren.embedded", "true");
    } else {
      all.putAll(warren.broker().connectionProperties());
    }
    all.put("warren.max-message-bytes", String.valueOf(settings.maxMessageBytes()));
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
    return new ProcessOrders(all, trust(), sources);
  }

  private static String args(ClientContext warren, TaskCall<?> initializer) {
    try {
      return warren.wire().mapper().writeValueAsString(Messages.args(initializer));
    } catch (JacksonException e) {
      throw new EncodingException(
          "the arguments of the initializer " + initializer + " are no JSON: " + e.getMessage(), e);
    }
  }

  /**
   * Returns this JVM's {@code javax.net.ssl} properties, so that the processes trust the same
   * certificates.
   */
  private static Map<String, String> trust() {
    return System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.startsWith("javax.net.ssl."))
        .collect(Collectors.toMap(name -> name, System::getProperty));
  }
}
