package dev.warren.it.broker;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmListener;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.it.kit.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Random operations on one broker, and all that it answers. Each queue is read by one channel,
 * since the order in which RabbitMQ serves several is a race.
 */
final class AmqpSession implements AutoCloseable {
  private static final Duration PATIENCE =
      Duration.ofSeconds(Integer.getInteger("warren.fuzz.patience", 20));
  private static final List<String> KEYS = List.of("task.done", "task", "worker.up.now", "");
  private static final List<String> PATTERNS = List.of("task.#", "*.done", "#", "worker.*", "*");

  private final Connection connection;
  private final String prefix;
  private final Random random;
  private final List<String> answers = new CopyOnWriteArrayList<>();
  private final List<String> confirms = new CopyOnWriteArrayList<>();
  private final NavigableSet<Long> unconfirmed = new ConcurrentSkipListSet<>();
  private final List<Reader> readers = new ArrayList<>();
  private final Channel publisher;
  private final Channel observer;
  private int published;

  AmqpSession(ConnectionFactory factory, String prefix, Random random) throws Exception {
    this.connection = factory.newConnection();
    this.prefix = prefix;
    this.random = random;
    this.publisher = connection.createChannel();
    this.observer = connection.createChannel();
    publisher.confirmSelect();
    publisher.addReturnListener(returned -> confirms.add("returned " + returned.getReplyCode()));
    publisher.addConfirmListener(
        new ConfirmListener() {
          @Override
          public void handleAck(long number, boolean multiple) {
            confirms.add("ack " + number);
            unconfirmed.remove(number);
          }

          @Override
          public void handleNack(long number, boolean multiple) {
            confirms.add("nack " + number);
            unconfirmed.remove(number);
          }
        });
    publisher.exchangeDeclare(prefix, "topic", false, false, Map.of());
    readers.add(new Reader(prefix + ".out", Map.of()));
    for (int number = 0; number < 2; number++) {
      readers.add(new Reader(prefix + number, arguments()));
    }
  }

  /** The bound of a quorum queue is approximate on RabbitMQ, and so are its priorities. */
  private Map<String, Object> arguments() {
    Map<String, Object> arguments = new HashMap<>();
    arguments.put("x-dead-letter-exchange", "");
    arguments.put("x-dead-letter-routing-key", prefix + ".out");
    switch (random.nextInt(7)) {
      case 0 ->
          arguments.putAll(
              Map.of("x-queue-type", "quorum", "x-delivery-limit", 1 + random.nextInt(2)));
      case 1 -> arguments.put("x-max-priority", 3);
      case 2 ->
          arguments.putAll(
              Map.of("x-max-length", 1 + random.nextInt(3), "x-overflow", "reject-publish"));
      case 3 -> arguments.put("x-max-length", 1 + random.nextInt(3));
      case 4 -> arguments.put("x-message-ttl", 0);
      case 5 -> arguments.putAll(Map.of("x-max-length-bytes", 10, "x-overflow", "reject-publish"));
      default -> arguments.put("x-single-active-consumer", true);
    }
    return arguments;
  }

  /** Does one operation. */
  void step() throws Exception {
    Reader reader = pick(readers);
    int choice = random.nextInt(20);
    switch (choice) {
      case 0, 1, 2, 3, 4, 5 -> publish("", reader.queue);
      case 6 -> publish(prefix, pick(KEYS));
      case 7 -> bind(pick(PATTERNS));
      case 8, 9 -> reader.consume(1 + random.nextInt(2));
      case 10, 11 -> reader.get();
      case 12, 13, 14, 15 -> reader.settle(choice - 12, random.nextInt(100), random.nextBoolean());
      case 16 -> reader.cancel();
      case 17 -> reader.reopen();
      case 18 -> answers.add("purged " + observer.queuePurge(reader.queue).getMessageCount());
      default -> provoke(reader);
    }
  }

  private void bind(String pattern) throws IOException {
    observer.queueBind(prefix + ".out", prefix, pattern);
    answers.add("bound " + pattern);
  }

  private void publish(String exchange, String key) throws IOException {
    int priority = random.nextInt(5);
    BasicProperties properties =
        new BasicProperties.Builder()
            .priority(priority)
            .headers(Map.of("text", "t", "list", List.of(1, "a")))
            .build();
    unconfirmed.add(publisher.getNextPublishSeqNo());
    answers.add("publish m" + ++published + " to " + key + ", priority " + priority);
    publisher.basicPublish(
        exchange, key, true, properties, ("m" + published).getBytes(StandardCharsets.UTF_8));
    Deadline.await("a confirm", PATIENCE, unconfirmed::isEmpty);
  }

  /** Changes one argument only. Of several, RabbitMQ names any one. */
  private static void redeclare(Channel channel, Reader reader, String argument, Object value)
      throws IOException {
    Map<String, Object> changed = new HashMap<>(reader.arguments);
    changed.put(argument, value);
    channel.queueDeclare(reader.queue, true, false, false, changed);
  }

  /** An operation for which the broker closes the channel. */
  private void provoke(Reader reader) throws IOException {
    Channel channel = connection.createChannel();
    try {
      switch (random.nextInt(5)) {
        case 0 -> channel.queueDeclarePassive(prefix + ".missing");
        case 1 -> redeclare(channel, reader, "x-expires", 5);
        case 2 -> redeclare(channel, reader, "x-dead-letter-exchange", "other");
        case 3 -> channel.exchangeDeclare(prefix, "fanout", false, false, Map.of());
        default -> channel.basicConsume(prefix + ".missing", false, new DefaultConsumer(channel));
      }
      answers.add("allowed");
    } catch (IOException e) {
      AMQP.Channel.Close close =
          (AMQP.Channel.Close) ((ShutdownSignalException) e.getCause()).getReason();
      answers.add(
          close.getReplyCode()
              + " "
              + close.getReplyText().replaceAll(": received.*", "")
              + ", open: "
              + channel.isOpen());
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** All that the broker has said so far, and what its queues hold now. */
  List<String> seen() {
    List<String> seen = new ArrayList<>(answers);
    seen.addAll(confirms);
    for (Reader reader : readers) {
      seen.addAll(reader.deliveries);
      try {
        AMQP.Queue.DeclareOk state = observer.queueDeclarePassive(reader.queue);
        seen.add(
            "%s %s has %d, for %d"
                .formatted(
                    reader.queue,
                    reader.arguments,
                    state.getMessageCount(),
                    reader.isQuorum() ? 0 : state.getConsumerCount()));
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }
    return seen;
  }

  List<String> seenOnce(BooleanSupplier isQuiet) {
    Deadline.await("the broker is quiet", PATIENCE, isQuiet::getAsBoolean);
    return seen();
  }

  /** Waits until it has seen the same as another session, but not for ever. */
  void awaitState(AmqpSession other) {
    try {
      Deadline.await("the same state", PATIENCE, () -> seen().equals(other.seen()));
    } catch (AssertionError | RuntimeException differs) {
      // The caller shows the difference.
    }
  }

  @Override
  public void close() throws IOException {
    for (Reader reader : readers) {
      observer.queueDelete(reader.queue);
    }
    connection.abort();
  }

  /** A queue, and the channel that reads it. */
  private final class Reader {
    private final String queue;
    private final Map<String, Object> arguments;
    private final List<String> deliveries = new CopyOnWriteArrayList<>();
    private final NavigableSet<Long> held = new ConcurrentSkipListSet<>();
    private final List<String> consumers = new ArrayList<>();
    private Channel channel = connection.createChannel();
    private int started;

    Reader(String queue, Map<String, Object> arguments) throws IOException {
      this.queue = queue;
      this.arguments = arguments;
      channel.queueDeclare(queue, true, false, false, arguments);
    }

    /** On RabbitMQ such a queue counts the holder of a {@code basic.get} as a consumer. */
    boolean isQuorum() {
      return arguments.containsKey("x-queue-type");
    }

    void consume(int prefetch) throws IOException {
      if (!consumers.isEmpty() && !arguments.containsKey("x-single-active-consumer")) {
        return;
      }
      if (consumers.size() < 2) {
        String tag = "c" + ++started;
        answers.add("consume " + queue + " as " + tag + ", prefetch " + prefetch);
        consumers.add(tag);
        channel.basicQos(prefetch);
        channel.basicConsume(
            queue,
            false,
            tag,
            new DefaultConsumer(channel) {
              @Override
              public void handleDelivery(
                  String to, Envelope envelope, BasicProperties properties, byte[] body) {
                arrived(to, envelope, properties, body);
              }
            });
      }
    }

    void get() throws IOException {
      if (consumers.isEmpty()) {
        GetResponse got = channel.basicGet(queue, false);
        answers.add(
            "get from " + queue + ": " + (got == null ? "empty" : got.getMessageCount() + " left"));
        if (got != null) {
          arrived("get", got.getEnvelope(), got.getProps(), got.getBody());
        }
      }
    }

    private void arrived(String to, Envelope envelope, BasicProperties properties, byte[] body) {
      Map<String, Object> headers = properties.getHeaders();
      String deaths =
          headers.get("x-death") instanceof List<?> all
              ? all.stream()
                  .map(one -> (Map<?, ?>) one)
                  .map(one ->
                      List.of(
                              one.get("queue"),
                              one.get("reason"),
                              one.get("count"),
                              one.get("routing-keys"))
                          .toString())
                  .collect(Collectors.joining())
              : "";
      held.add(envelope.getDeliveryTag());
      deliveries.add(
          "%s to %s: %s %s, delivered %s, %s %s %s"
              .formatted(
                  new String(body, StandardCharsets.UTF_8),
                  to,
                  envelope,
                  deaths,
                  deaths.isEmpty() ? headers.getOrDefault("x-delivery-count", 0) : "",
                  headers.get("x-first-death-reason"),
                  headers.get("text").getClass().getSimpleName(),
                  headers.get("list")));
    }

    void settle(int how, int which, boolean multiple) throws IOException {
      if (held.isEmpty()) {
        return;
      }
      long tag = List.copyOf(held).get(which % held.size());
      held.removeAll(multiple ? new TreeSet<>(held.headSet(tag, true)) : List.of(tag));
      answers.add(
          "%s %d of %s, multiple: %s"
              .formatted(
                  List.of("ack", "ack", "requeue", "reject").get(how), tag, queue, multiple));
      if (how < 2) {
        channel.basicAck(tag, multiple);
      } else {
        channel.basicNack(tag, multiple, how == 2);
      }
      channel.queueDeclarePassive(queue); // the queue has handled it then
    }

    void cancel() throws IOException {
      if (!consumers.isEmpty()) {
        answers.add("cancel " + consumers.get(0) + " of " + queue);
        channel.basicCancel(consumers.remove(0));
      }
    }

    void reopen() throws IOException {
      if (isQuorum() && held.size() > 1) {
        return; // RabbitMQ promises no order among the messages that a closed channel returns
      }
      answers.add("close the channel of " + queue);
      channel.abort();
      held.clear();
      consumers.clear();
      channel = connection.createChannel();
    }
  }
}
