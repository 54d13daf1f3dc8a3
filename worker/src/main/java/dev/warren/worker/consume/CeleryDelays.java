package dev.warren.worker.consume;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Channels;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares the exchanges and queues in which Celery 5.5 and later delay tasks for quorum queues.
 * Celery's workers declare them at their start, and so does this worker if it is configured to. A
 * message goes through one level for each binary digit of its delay, and then to the exchange of
 * its queue.
 *
 * @see <a
 *     href="https://github.com/celery/kombu/blob/main/kombu/transport/native_delayed_delivery.py">native_delayed_delivery.py</a>
 */
public final class CeleryDelays {

  private static final Logger log = LoggerFactory.getLogger(CeleryDelays.class);

  private static final Set<Integer> REFUSED = Set.of(AMQP.PRECONDITION_FAILED, AMQP.ACCESS_REFUSED);

  private static final int LONGEST = 27;
  private static final String DELIVERY = "celery_delayed_delivery";
  private static final String TOPIC = "topic";

  private final BrokerLink link;
  private final List<String> queues;
  private final String type;
  private final BrokerLink.Opener opener = this::declare;

  /**
   * @param queues the worker's task queues
   * @param type the type of the queues that hold delayed tasks: classic or quorum
   */
  public CeleryDelays(Broker broker, List<String> queues, String type) {
    this.link = broker.consuming();
    this.queues = queues;
    this.type = type;
  }

  /** Declares everything on each new connection, because the broker may be another one. */
  public void start() {
    link.keepOpen(opener);
  }

  public void stop() {
    link.forget(opener);
  }

  /**
   * Declares everything. The {@link BrokerLink} retries failures, except those that the broker will
   * always refuse.
   */
  private void declare(Connection connection) throws IOException, TimeoutException {
    try {
      Channels.abortQuietly(Channels.open(connection, this::declareRoutes));
    } catch (IOException e) {
      if (!(e.getCause() instanceof ShutdownSignalException refusal
          && refusal.getReason() instanceof AMQP.Channel.Close reason
          && REFUSED.contains(reason.getReplyCode()))) {
        throw e;
      }
      log.warn(
          "Failed to declare Celery's delayed delivery; tasks that Celery delays there are lost:"
              + " {}",
          reason.getReplyText());
    }
  }

  private void declareRoutes(Channel channel) throws IOException {
    channel.exchangeDeclare(DELIVERY, TOPIC, true);
    for (int level = 0; level <= LONGEST; level++) {
      String next = level == 0 ? DELIVERY : name(level - 1);
      String before = "*.".repeat(LONGEST - level); // the digits of longer levels
      Map<String, Object> arguments = new LinkedHashMap<>();
      arguments.put("x-queue-type", type);
      arguments.put("x-overflow", "reject-publish");
      arguments.put("x-message-ttl", (1L << level) * 1_000);
      arguments.put("x-dead-letter-exchange", next);
      if (type.equals("quorum")) {
        arguments.put("x-dead-letter-strategy", "at-least-once");
      }
      channel.exchangeDeclare(name(level), TOPIC, true);
      channel.queueDeclare(name(level), true, false, false, arguments);
      channel.queueBind(name(level), name(level), before + "1.#");
      channel.exchangeBind(next, name(level), before + "0.#");
    }
    for (String queue : queues) {
      channel.exchangeDeclare(queue, TOPIC, true);
      channel.queueBind(queue, queue, "#." + queue); // delayed messages keep their digits
      channel.exchangeBind(queue, DELIVERY, "#." + queue);
    }
  }

  private static String name(int level) {
    return "celery_delayed_" + level;
  }
}
