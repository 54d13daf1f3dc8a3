package dev.warren.producer.queue;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.engine.api.QueuesApi;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.transport.Queues;
import dev.warren.transport.Transport;
import dev.warren.wire.codec.OneLine;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers with the current state of the queues that tasks can be posted to. */
@RestController
@RequestMapping(path = "/api/v1/queues", produces = MediaType.APPLICATION_JSON_VALUE)
public final class QueueController {

  /** The names that Tomcat and Spring Security accept in an encoded path. */
  private static final Pattern ADDRESSABLE =
      Pattern.compile("(?!\\.{1,2}$)[^/\\\\;%\\p{Cntrl}\\x{80}-\\x{9f}\\x{2028}\\x{2029}]+");

  /**
   * Limits the calls that wait for the broker, so that a broker that hangs does not block all
   * threads.
   */
  private static final int MAX_QUESTIONS = 16;

  private final Transport broker;
  private final QueuesApi queues;
  private final Semaphore questions = new Semaphore(MAX_QUESTIONS);

  /**
   * @throws ConfigurationException if the name of a queue cannot occur in a path
   */
  QueueController(Transport broker, QueuesApi queues) {
    this.broker = broker;
    this.queues = queues;
    broker.settings().queues().keySet().forEach(QueueController::requireAddressable);
  }

  public static void requireAddressable(String queue) {
    if (!ADDRESSABLE.matcher(queue).matches()) {
      throw new ConfigurationException(
          "the REST API cannot address the queue '%s' (warren.queues.[%s] or warren.default-queue);"
                  .formatted(OneLine.of(queue), OneLine.of(queue))
              + " give it a name without / \\ ; % and control characters that is not . or ..",
          null);
    }
  }

  @GetMapping
  @Operation(summary = "List the queues")
  List<QueueView> all() {
    return ask(() -> broker.knownQueues().names().stream().flatMap(this::listed).toList());
  }

  @GetMapping("/{name}")
  @Operation(summary = "Ask for a queue")
  QueueView one(@PathVariable String name) {
    requireKnown(broker, name);
    return ask(() -> status(name));
  }

  public static void requireKnown(Queues broker, String name) {
    if (!broker.knownQueues().accepts(name)) {
      throw new ProblemException(
          Problem.QUEUE_NOT_FOUND,
          "no queue of this name is configured, and no worker has consumed one");
    }
  }

  /** A learned queue may have been deleted a moment ago. */
  private Stream<QueueView> listed(String name) {
    try {
      return Stream.of(status(name));
    } catch (NoSuchQueueException e) {
      if (broker.settings().queues().containsKey(name)) {
        throw e;
      }
      return Stream.empty();
    }
  }

  private QueueView status(String name) {
    return QueueView.of(broker.queueStatus(name), queues.findPause(name).orElse(null));
  }

  private <T> T ask(Supplier<T> question) {
    broker.requireConnected();
    if (!questions.tryAcquire()) {
      throw new ProblemException(
          Problem.OVERLOADED,
          "%d calls already wait for the broker, which is the limit".formatted(MAX_QUESTIONS));
    }
    try {
      return question.get();
    } finally {
      questions.release();
    }
  }
}
