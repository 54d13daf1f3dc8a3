package dev.warren.producer.why;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.worker.WorkerAnswer;
import dev.warren.transport.Queues;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Asks the worker of a running task about the task. Thread-safe; blocks for 2 s at most. */
@Component
record TaskWorker(Queues broker, RemoteControl commands) {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Whether a known worker runs the task, as far as the store knows. */
  static boolean has(StoredTask task) {
    return task.state() == TaskState.STARTED && task.worker() != null;
  }

  /**
   * Sends a command to the worker of a task.
   *
   * @param arguments the arguments, besides the task's id
   * @throws BrokerUnavailableException if the broker is not connected
   * @throws ProblemException {@code worker-silent}, or {@code command-refused}
   */
  JsonNode ask(StoredTask task, String command, Map<String, ?> arguments) {
    broker.requireConnected();
    String worker = Objects.requireNonNull(task.worker());
    WorkerAnswer.requireReach(commands, worker);
    Map<String, Object> all = new HashMap<>(arguments);
    all.put("id", task.idInMessage().toString());
    try {
      return WorkerAnswer.await(commands.ask(worker, command, all, TIMEOUT));
    } catch (TimeoutException e) {
      throw new ProblemException(
              Problem.WORKER_SILENT,
              "the worker did not answer within %d s".formatted(TIMEOUT.toSeconds()))
          .with("worker", worker);
    }
  }
}
