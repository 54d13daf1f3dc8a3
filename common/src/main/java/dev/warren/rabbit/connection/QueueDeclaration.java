package dev.warren.rabbit.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Connection;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.TopologyMismatchException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Declares a queue, and explains why the broker refuses. */
final class QueueDeclaration {

  private static final Pattern INEQUIVALENT =
      Pattern.compile(
          "inequivalent arg '([^']+)' for queue '([^']+)'.*received (.+?) but current is (.+?)(?:, class-id.*)?$",
          Pattern.DOTALL);

  /** The parts of the message that {@link #explain} writes. */
  private static final Pattern DIFFERENCE =
      Pattern.compile("exists with (\\S+) = (.*), but the configuration asks for (.*?); if ");

  private static final Logger log = LoggerFactory.getLogger(QueueDeclaration.class);

  private QueueDeclaration() {}

  /**
   * Declares a durable queue.
   *
   * @param insist whether an existing queue must have these arguments; else it is used as it is
   * @throws TopologyMismatchException if an existing queue must have these arguments, but has
   *     others
   */
  static void declare(
      Connection connection, String queue, Map<String, Object> arguments, boolean insist)
      throws IOException, TimeoutException {
    if (!insist && QueueInspection.exists(connection, queue)) {
      return;
    }
    Map<String, Object> all = new LinkedHashMap<>(arguments);
    if (queue.startsWith(Topology.POOL_QUEUE)) {
      all.put("x-expires", Topology.POOL_QUEUE_EXPIRY.toMillis());
    }
    try {
      Channels.declareDurable(connection, queue, all);
    } catch (IOException e) {
      if (!ChannelErrors.isRefused(e) || !QueueInspection.exists(connection, queue)) {
        throw explain(queue, e);
      }
      // A producer may lack the permission to declare the workers' queues, which includes deleting
      // them.
      log.info("queue '{}' may not be declared by this user; using it as it is", queue);
    }
  }

  /**
   * Declares a durable queue, some of whose arguments are defaults. A default applies to a new
   * queue; an existing queue that differs in one is used as it is.
   *
   * @param isDefault whether the argument of a name is a default
   * @return false if the queue is known to differ
   * @throws TopologyMismatchException if an existing queue differs in another argument
   */
  static boolean declareWithDefaults(
      Connection connection,
      String queue,
      Map<String, Object> arguments,
      Predicate<String> isDefault)
      throws IOException, TimeoutException {
    try {
      declare(connection, queue, arguments, true);
      return true;
    } catch (TopologyMismatchException e) {
      Matcher difference = DIFFERENCE.matcher(String.valueOf(e.getMessage()));
      if (!difference.find() || !isDefault.test(difference.group(1))) {
        throw e;
      }
      log.info(
          "queue '{}' exists with {} = {} and is used as it is; a new one would get {}",
          queue,
          difference.group(1),
          difference.group(2),
          difference.group(3));
      return false;
    }
  }

  /**
   * The first argument in which an existing queue differs from a declaration that the broker
   * refused; empty if the broker gave another reason.
   *
   * @return null if the broker gave no reason
   */
  static @Nullable String inequivalentArgument(IOException e) {
    if (!(ChannelErrors.channelError(e) instanceof AMQP.Channel.Close close)) {
      return null;
    }
    Matcher unequal = INEQUIVALENT.matcher(close.getReplyText());
    return unequal.find() ? unequal.group(1) : "";
  }

  private static IOException explain(String queue, IOException e) {
    if (!(ChannelErrors.channelError(e) instanceof AMQP.Channel.Close close)) {
      return e;
    }
    Matcher unequal = INEQUIVALENT.matcher(close.getReplyText());
    if (unequal.find()) {
      throw new TopologyMismatchException(
          "queue '%s' exists with %s = %s, but the configuration asks for %s; if it is used for something else, choose another name; otherwise change warren.queues.* or the settings in the code, or delete the queue once it is empty"
              .formatted(
                  queue, unequal.group(1), shown(unequal.group(4)), shown(unequal.group(3))));
    }
    if (close.getReplyCode() == AMQP.ACCESS_REFUSED) {
      throw new AccessRefusedException(
          "the broker does not let this user declare queue '%s', and it does not exist; start a worker first, because workers declare task queues, or give this user the permission: %s"
              .formatted(queue, close.getReplyText()),
          e);
    }
    return e;
  }

  /** The broker's wording of a value, without its quotes and Erlang's type. */
  private static String plain(String value) {
    String text = value.strip();
    Matcher typed =
        Pattern.compile("the value '(.*)' of type '\\w+'", Pattern.DOTALL).matcher(text);
    if (typed.matches()) {
      return typed.group(1);
    }
    return text.replace("'", "");
  }

  private static String shown(String value) {
    String plain = plain(value);
    return plain.isEmpty() ? "''" : plain;
  }
}
