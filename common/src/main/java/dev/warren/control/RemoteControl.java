package dev.warren.control;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.logging.ErrorText;
import dev.warren.transport.ControlBus;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.celery.ControlRequest.ReplyTo;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.OtherWorkers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/**
 * Sends commands to workers, Warren's and Celery's, and collects their answers. A command expires
 * soon after its timeout, so a worker does not execute it much later. Thread-safe.
 *
 * <p>No call waits for {@link OtherWorkers}. They give the answer that the store has, or none.
 *
 * <p>The first call blocks until the queue for the answers exists. Later calls do not block.
 */
public final class RemoteControl {

  /** The largest number of answers to one command; further answers are ignored. */
  private static final int MOST_ANSWERS = 20_000;

  /** How long to wait for workers that nobody expected, once the expected ones have answered. */
  private static final Duration OTHERS = Duration.ofMillis(200);

  private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(5);

  private final ControlBus control;
  private final Claimers claimers;
  private final Clock clock;
  private final Map<String, Question> open = new ConcurrentHashMap<>(); // by ticket

  /**
   * @param clock the time by which workers judge what has expired
   */
  public RemoteControl(ControlBus control, Claimers claimers, Clock clock) {
    this.control = control;
    this.claimers = claimers;
    this.clock = clock;
  }

  /**
   * A command that was sent, and the answers so far by worker.
   *
   * @param expected how many answers complete it; 0 if only the timeout does
   * @param others how long to wait for further answers then
   */
  private record Question(
      int expected,
      Duration others,
      Map<String, JsonNode> answers,
      CompletableFuture<Void> answered) {

    void add(String worker, JsonNode answer) {
      if (answers.size() < MOST_ANSWERS) {
        answers.put(worker, answer);
      }
      if (expected > 0 && answers.size() >= expected) {
        answered.completeOnTimeout(null, others.toMillis(), TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Returns false for a worker of another instance without a broker. Never blocks. */
  public boolean reaches(String worker) {
    return !claimers.others().answers().containsKey(worker);
  }

  /**
   * Sends a command to one worker.
   *
   * @param arguments named arguments: any objects that Jackson can write
   * @return completes with the worker's answer, which may be a JSON null. Fails with a {@link
   *     TimeoutException} if there is none in time, or with a {@link BrokerUnavailableException} if
   *     the command was not sent
   */
  public CompletableFuture<JsonNode> ask(
      String worker, String command, Map<String, ?> arguments, Duration timeout) {
    return send(List.of(worker), command, arguments, 1, timeout)
        .thenCompose(answers ->
            answers.containsKey(worker)
                ? CompletableFuture.completedFuture(answers.get(worker))
                : CompletableFuture.failedFuture(
                    new TimeoutException(
                        "worker %s did not answer within %s".formatted(worker, timeout))));
  }

  /**
   * Sends a command to all workers.
   *
   * @param expected how many workers are known. The answers are complete shortly after as many have
   *     come; with 0 they are complete after the timeout
   * @return completes with the answers by worker; exceptionally with a {@link
   *     BrokerUnavailableException} if the command was not sent
   */
  public CompletableFuture<Map<String, JsonNode>> askAll(
      String command, Map<String, ?> arguments, int expected, Duration timeout) {
    return send(List.of(), command, arguments, expected, timeout);
  }

  /**
   * Sends a command to some workers; without names as {@link #askAll}.
   *
   * @return completes when all have answered, or after the timeout with the answers so far
   */
  public CompletableFuture<Map<String, JsonNode>> askEach(
      List<String> workers, String command, Map<String, ?> arguments, Duration timeout) {
    return send(workers, command, arguments, workers.size(), timeout);
  }

  private CompletableFuture<Map<String, JsonNode>> send(
      List<String> workers,
      String command,
      Map<String, ?> arguments,
      int expected,
      Duration timeout) {
    Map<String, Map<String, JsonNode>> others = claimers.others().answers();
    if (others.isEmpty()) {
      return publish(workers, command, arguments, expected, timeout);
    }
    List<String> near = workers.stream().filter(name -> !others.containsKey(name)).toList();
    int answering = workers.isEmpty() ? claimers.all().size() : near.size();
    CompletableFuture<Map<String, JsonNode>> asked =
        answering == 0
            ? CompletableFuture.completedFuture(Map.of())
            : publish(near, command, arguments, answering, timeout);
    return asked.thenApply(answers -> {
      Map<String, JsonNode> all = new TreeMap<>(answers);
      others.forEach((name, stored) -> {
        if (stored.containsKey(command) && (workers.isEmpty() || workers.contains(name))) {
          all.put(name, stored.get(command));
        }
      });
      return all;
    });
  }

  private CompletableFuture<Map<String, JsonNode>> publish(
      List<String> workers,
      String command,
      Map<String, ?> arguments,
      int expected,
      Duration timeout) {
    String ticket = UUID.randomUUID().toString();
    Question question =
        new Question(
            expected,
            workers.isEmpty() ? OTHERS : Duration.ZERO,
            new ConcurrentHashMap<>(),
            new CompletableFuture<>());
    open.put(ticket, question);
    ControlRequest request =
        new ControlRequest(
            command,
            arguments,
            workers,
            null,
            new ReplyTo("", control.answerAddress(this::heard), ticket),
            clock.instant().plus(timeout).plus(CLOCKS_DIFFER),
            0);
    control
        .send(request)
        .whenComplete((done, failure) -> {
          if (failure != null) {
            question.answered().completeExceptionally(notSent(failure));
          }
        });
    return question
        .answered()
        .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, failure) -> open.remove(ticket))
        .thenApply(done -> new TreeMap<>(question.answers()));
  }

  private static BrokerUnavailableException notSent(Throwable failure) {
    return new BrokerUnavailableException(
        "failed to ask the workers: " + ErrorText.of(failure), failure);
  }

  private void heard(ControlReply reply) {
    Question question = open.get(reply.ticket());
    if (question != null && reply.value() instanceof JsonNode answer) {
      question.add(reply.worker(), answer);
    }
  }
}
