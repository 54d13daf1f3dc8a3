package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.logging.ErrorText;
import dev.warren.transport.QueueCounts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Asks the broker about its queues. Every method blocks for a few calls. */
public final class QueueInspection {

  private QueueInspection() {}

  /** The number of messages that wait in a queue; 0 if there is no such queue. */
  public static int ready(Connection connection, String queue)
      throws IOException, TimeoutException {
    Count found = inspect(connection, queue);
    return found == null ? 0 : (int) found.ready();
  }

  /** The counts of a task queue and the queues beside it; null if there is no such queue. */
  public static @Nullable QueueCounts taskQueueCounts(Connection connection, String queue)
      throws IOException, TimeoutException {
    int delay = ready(connection, Topology.delay(queue));
    int due = ready(connection, Topology.due(queue));
    Count task = inspect(connection, queue);
    return task == null
        ? null
        : new QueueCounts(task.ready(), (long) due + delay, task.consumers());
  }

  /**
   * The status of a task queue. The broker gives all figures except the bound, which is configured.
   */
  public static QueueStatus status(Connection connection, String queue, QueueSettings settings)
      throws IOException, TimeoutException {
    Count task = inspect(connection, queue);
    if (task == null) {
      throw new NoSuchQueueException(queue);
    }
    return new QueueStatus(
        queue,
        task.ready(),
        settings.isBounded() ? settings.maxLength() : null,
        task.consumers(),
        ready(connection, Topology.due(queue)),
        ready(connection, Topology.dead(queue)));
  }

  public static boolean exists(Connection connection, String queue)
      throws IOException, TimeoutException {
    return inspect(connection, queue) != null;
  }

  /** The number of messages that wait in a queue, and of its consumers. */
  public record Count(long ready, int consumers) {}

  /** The counts of queues that exist together; empty if one of them does not exist. */
  public static List<Count> counts(Connection connection, List<String> queues)
      throws IOException, TimeoutException {
    List<Count> counts = new ArrayList<>();
    try {
      Channels.open(
              connection,
              channel -> {
                for (String queue : queues) {
                  AMQP.Queue.DeclareOk found = channel.queueDeclarePassive(queue);
                  counts.add(new Count(found.getMessageCount(), found.getConsumerCount()));
                }
              })
          .close();
    } catch (IOException e) { // a queue that is not found closes the channel
      if (ChannelErrors.isRefused(e)) {
        throw refused(queues.get(counts.size()), e);
      }
      if (!ChannelErrors.isNotFound(e)) {
        throw e;
      }
      counts.clear();
    }
    return counts;
  }

  private static @Nullable Count inspect(Connection connection, String queue)
      throws IOException, TimeoutException {
    List<Count> found = counts(connection, List.of(queue));
    return found.isEmpty() ? null : found.get(0);
  }

  /** The broker's own text names 'configure', which would let the user delete the queue. */
  private static AccessRefusedException refused(String queue, IOException e) {
    return new AccessRefusedException(
        "the broker does not let this user look at queue '%s'; give this user the permission 'write' on it (RabbitMQ 4.2.6 and 4.3.0 need 'configure'): %s"
            .formatted(queue, ErrorText.of(e)),
        e);
  }

  /**
   * Whether a task queue is replicated, as far as this user may know. The check declares the
   * queue's dead-letter queue as a classic queue, which has no other arguments.
   *
   * @param queue an existing queue that has a dead-letter queue
   */
  public static boolean isReplicated(Connection connection, String queue)
      throws IOException, TimeoutException {
    try {
      Channels.declareDurable(
          connection, Topology.dead(queue), QueueArguments.dead(QueueType.CLASSIC));
      return false;
    } catch (IOException e) {
      return ChannelErrors.isChannelError(e, AMQP.PRECONDITION_FAILED);
    }
  }

  /**
   * Whether an existing task queue sends nothing to {@link Topology#due}, because Celery declared
   * it. The broker reveals this when it refuses to declare the queue as Warren does.
   */
  public static boolean isForeign(Connection connection, String queue)
      throws IOException, TimeoutException {
    if (queue.startsWith(Topology.POOL_QUEUE)) {
      return false;
    }
    for (QueueType type : QueueType.values()) {
      Map<String, Object> arguments = QueueArguments.task(queue, type, QueueSettings.AS_IT_IS);
      try {
        Channels.declareDurable(connection, queue, arguments);
        return false;
      } catch (IOException e) {
        String argument = QueueDeclaration.inequivalentArgument(e);
        if (argument == null) {
          throw e;
        }
        if (!argument.equals("x-queue-type")) {
          return argument.startsWith("x-dead-letter");
        }
      }
    }
    return false;
  }

  /** The state of a queue. */
  public static QueueState state(Connection connection, String queue)
      throws IOException, TimeoutException {
    try {
      Channels.open(connection, channel -> channel.queueDeclarePassive(queue)).close();
      return QueueState.THERE;
    } catch (IOException e) {
      if (ChannelErrors.isUnavailable(e)) {
        return QueueState.UNAVAILABLE;
      }
      if (ChannelErrors.isNotFound(e)) {
        return QueueState.GONE;
      }
      if (ChannelErrors.isRefused(e)) {
        return QueueState.HIDDEN;
      }
      if (ChannelErrors.isChannelError(e, AMQP.RESOURCE_LOCKED)) {
        return QueueState.THERE;
      }
      throw e;
    }
  }

  /** A question to the broker. */
  public interface Question<T extends @Nullable Object> {
    T ask() throws IOException, TimeoutException;
  }

  /**
   * The answer to a question about a queue's size.
   *
   * @throws BrokerUnavailableException if the broker does not answer
   */
  public static <T extends @Nullable Object> T sizeOf(String queue, Question<T> question) {
    try {
      return question.ask();
    } catch (WarrenException e) {
      throw e;
    } catch (IOException | TimeoutException | RuntimeException e) {
      throw new BrokerUnavailableException(
          "the broker did not report the size of queue '" + queue + "': " + ErrorText.of(e), e);
    }
  }
}
