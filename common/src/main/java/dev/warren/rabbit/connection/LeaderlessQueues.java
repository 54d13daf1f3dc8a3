package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ChannelContinuationTimeoutException;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process away from quorum queues that have no leader. RabbitMQ closes the whole connection
 * of their consumer, and blocks the channel of their publisher, with the messages of all other
 * queues. It also closes the connection that uses a half-created stream. So such a queue is probed
 * on a connection of its own, until it has a leader or is deleted. Thread-safe; only {@link
 * #awaitCreation} blocks.
 */
@NullMarked
public final class LeaderlessQueues {
  private static final Pattern NO_LEADER =
      Pattern.compile(
          "(?:(?:timed out|failed) consuming from quorum|Stream not found for) queue '(.+?)' in vhost");
  private static final Set<String> STREAMS = Set.of(Topology.REVOCATIONS, WorkerTopology.PAUSES);

  private static final int MAX_SUSPECTS = 8;
  private static final Duration CREATION = Duration.ofSeconds(3);
  private static final int ABORT_MILLIS = 2_000;
  private static final String REMEDY =
      "it has no leader. Start all nodes of the broker. If it has none minutes later, a crash has left it half created: delete it";
  private static final Logger log = LoggerFactory.getLogger(LeaderlessQueues.class);

  private final Set<String> queues = ConcurrentHashMap.newKeySet();
  private final Set<String> suspects = ConcurrentHashMap.newKeySet();
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet(); // and not yet probed
  private final List<BrokerLink.Connector> nodes;
  private final BooleanSupplier isClosed;

  LeaderlessQueues(List<BrokerLink.Connector> nodes, BooleanSupplier isClosed) {
    this.nodes = nodes;
    this.isClosed = isClosed;
  }

  void connectionLost(String reason) {
    Matcher noLeader = NO_LEADER.matcher(reason);
    if (noLeader.find()) {
      avoid(noLeader.group(1));
    }
  }

  /** Probes a queue that has not confirmed a message in time. */
  public void suspect(String queue) {
    if (suspects.size() < MAX_SUSPECTS) {
      probe(queue, suspects);
    }
  }

  /**
   * Probes the queue if the failure is a timeout of a consume or a get, and keeps readers away
   * meanwhile. Each such call blocks its channel for a minute. With several of them, the broker
   * resets the connection without naming the queue.
   */
  public void suspect(Throwable failure) {
    if (failure instanceof ChannelContinuationTimeoutException timeout) {
      if (timeout.getMethod() instanceof AMQP.Basic.Consume consume) {
        probe(consume.getQueue(), unanswered);
      } else if (timeout.getMethod() instanceof AMQP.Basic.Get get) {
        probe(get.getQueue(), unanswered);
      }
    }
  }

  private void probe(String queue, Set<String> pending) {
    if (!contains(queue) && pending.add(queue)) {
      Threads.named("warren-leader-probe")
          .newThread(() -> {
            try {
              if (lacksLeader(queue)) {
                avoid(queue);
              }
            } finally {
              pending.remove(queue);
            }
          })
          .start();
    }
  }

  private void avoid(String queue) {
    if (queues.add(queue)) {
      log.error("{}", describe(queue));
      Threads.named("warren-leader-probe").newThread(() -> awaitLeader(queue)).start();
    }
  }

  /**
   * Waits briefly for a stream that looks new. While another process creates it, it exists, but is
   * still half created.
   */
  public void awaitCreation(Connection connection, String stream)
      throws IOException, TimeoutException, InterruptedException {
    if (QueueInspection.counts(connection, List.of(stream))
        .contains(new QueueInspection.Count(0, 0))) {
      Deadline end = Deadline.in(CREATION);
      while (lacksLeader(stream) && !end.hasPassed()) {
        Thread.sleep(200);
      }
    }
  }

  public boolean contains(String queue) {
    return queues.contains(queue);
  }

  /** Whether a queue must not be consumed now. */
  public boolean isUnreadable(String queue) {
    return unanswered.contains(queue) || contains(queue); // in the order in which a probe moves it
  }

  /** The cause and the remedy, for each queue. */
  public Map<String, String> problems() {
    return queues.stream().collect(Collectors.toMap(queue -> queue, LeaderlessQueues::describe));
  }

  /** Throws while a queue must not be consumed, so that the link tries again later. */
  public void requireLeader(String queue) throws IOException {
    if (isUnreadable(queue)) {
      throw refusal(queue);
    }
  }

  /** Says why a queue was not consumed. */
  public IOException refusal(String queue) {
    return new IOException(
        contains(queue) ? describe(queue) : "queue '" + queue + "' does not answer");
  }

  public static String describe(String queue) {
    return (STREAMS.contains(queue) ? "stream '" : "quorum queue '")
        + queue
        + "' is not used: "
        + REMEDY;
  }

  private void awaitLeader(String queue) {
    Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));
    try {
      do {
        Thread.sleep(pauses.next().toMillis());
      } while (!isClosed.getAsBoolean() && lacksLeader(queue));
      log.info("Trying queue '{}' again", queue);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      queues.remove(queue);
    }
  }

  /** One node is no proof: it may be in the minority of a partition. */
  private boolean lacksLeader(String queue) {
    return nodes.stream().allMatch(node -> lacksLeaderOn(node, queue));
  }

  /**
   * Without a leader a queue seems empty and unused. Only then is it consumed, so the probe takes
   * no waiting task.
   */
  private static boolean lacksLeaderOn(BrokerLink.Connector node, String queue) {
    try {
      Connection connection = node.connect("warren-leader-probe");
      try {
        if (STREAMS.contains(queue)) { // only a publisher is told why; readers skip this message
          Channel channel = connection.createChannel();
          channel.basicPublish("", queue, null, new byte[0]);
          channel.basicQos(1); // a round trip, which fails with the connection
          return false;
        }
        return QueueInspection.counts(connection, List.of(queue))
                .contains(new QueueInspection.Count(0, 0))
            && ignoresConsumer(connection.createChannel(), queue);
      } finally {
        connection.abort(ABORT_MILLIS);
      }
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.debug("Failed to probe queue '{}': {}", queue, ErrorText.of(e));
      return NO_LEADER.matcher(ErrorText.of(e)).find();
    }
  }

  private static boolean ignoresConsumer(Channel channel, String queue) throws IOException {
    channel.basicQos(1);
    try {
      channel.basicConsume(queue, false, new DefaultConsumer(channel));
      return false;
    } catch (ChannelContinuationTimeoutException e) {
      return true;
    }
  }
}
