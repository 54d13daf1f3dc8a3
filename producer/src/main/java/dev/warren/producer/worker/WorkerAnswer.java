package dev.warren.producer.worker;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.control.RemoteControl;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.wire.codec.OneLine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/** The answer of a worker to a command that a caller of the API has sent. */
public final class WorkerAnswer {

  private WorkerAnswer() {}

  /**
   * Checks that a command can reach a worker.
   *
   * @throws ProblemException {@code command-refused}, with the instance to ask
   */
  public static void requireReach(RemoteControl commands, String worker) {
    if (!commands.reaches(worker)) {
      throw new ProblemException(
              Problem.COMMAND_REFUSED,
              "without RabbitMQ, only its own instance can ask a worker; use the console or the API of the instance that runs "
                  + OneLine.of(worker))
          .with("worker", worker);
    }
  }

  /**
   * Waits for an answer.
   *
   * @throws TimeoutException if the worker has not answered in time
   * @throws BrokerUnavailableException if the broker is not connected
   * @throws ProblemException {@code command-refused}, with the worker's words
   */
  public static JsonNode await(CompletableFuture<JsonNode> asked) throws TimeoutException {
    JsonNode answer;
    try {
      answer = asked.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof BrokerUnavailableException unavailable) {
        throw unavailable;
      }
      if (e.getCause() instanceof TimeoutException late) {
        throw late;
      }
      throw e;
    }
    if (answer.has("error")) {
      throw new ProblemException(
          Problem.COMMAND_REFUSED, OneLine.of(answer.path("error").asString("")));
    }
    return answer;
  }
}
