package dev.warren.benchmark;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * The limit: as little as a program over the plain AMQP client can do with the same promises.
 * Persistent messages of 256 bytes, confirms on both hops, each task acknowledged after the confirm
 * of its reply, each reply acknowledged when it has come; two connections on either side.
 */
final class RawRelay {

  /** The argument with which this program is the worker. */
  static final String ROLE = "raw-worker";

  /** What tables call the one that is the limit. */
  static final String TITLE = "tuned relay";

  private static final int BYTES = 256;
  private static final Duration START = Duration.ofMinutes(2);

  private static final int PREFETCH = 1_000;

  /** How many deliveries are acknowledged with one frame, if more are under way. */
  private static final int ACKS_PER_FRAME = 50;

  private RawRelay() {}

  /** Acknowledges the deliveries of a channel in their order. */
  private static final class Acknowledgements {
    private final Channel channel;
    private long acknowledged; // guarded by this
    private long done; // guarded by this

    Acknowledgements(Channel channel) {
      this.channel = channel;
    }

    /**
     * One more delivery is done.
     *
     * @param unfinished the first one that is not; null if there is none
     */
    synchronized void add(long tag, @Nullable Long unfinished) throws IOException {
      done = Math.max(done, tag);
      long upTo = unfinished == null ? done : Math.min(done, unfinished - 1);
      if (upTo - acknowledged >= ACKS_PER_FRAME || unfinished == null && upTo > acknowledged) {
        channel.basicAck(upTo, true);
        acknowledged = upTo;
      }
    }
  }

  /** Works for ever. */
  static void work(String broker, String queue, String type) throws Exception {
    Connection consuming = connect(broker);
    Connection publishing = connect(broker);
    Channel in = consuming.createChannel();
    Channel out = publishing.createChannel();
    out.confirmSelect();
    in.queueDeclare(queue, true, false, false, Map.of("x-queue-type", type));
    in.basicQos(PREFETCH);
    Acknowledgements acknowledgements = new Acknowledgements(in);
    ConcurrentNavigableMap<Long, Long> unconfirmed = new ConcurrentSkipListMap<>();
    onConfirm(
        out,
        "reply",
        unconfirmed,
        tag -> {
          Map.Entry<Long, Long> next = unconfirmed.firstEntry();
          acknowledgements.add(tag, next == null ? null : next.getValue());
        });
    in.basicConsume(
        queue,
        false,
        (tag, task) -> {
          unconfirmed.put(out.getNextPublishSeqNo(), task.getEnvelope().getDeliveryTag());
          out.basicPublish(
              "",
              task.getProperties().getReplyTo(),
              true,
              properties(task.getProperties().getCorrelationId(), null),
              task.getBody());
        },
        tag -> {});
    new CountDownLatch(1).await();
  }

  /** What a broker says that it is. */
  static String brokerVersion(String broker) throws Exception {
    try (Connection connection = connect(broker)) {
      Map<String, Object> properties = connection.getServerProperties();
      return properties.get("product") + " " + properties.get("version");
    }
  }

  /** Waits until somebody works on a queue, for up to two minutes. */
  static void awaitConsumer(String broker, String queue) throws Exception {
    try (Connection connection = connect(broker)) {
      for (long end = System.nanoTime() + START.toNanos(); System.nanoTime() - end < 0; ) {
        Channel channel = connection.createChannel();
        try {
          if (channel.consumerCount(queue) > 0) {
            return;
          }
        } catch (IOException e) {
          // it is not there yet, and the channel is closed
        }
        Thread.sleep(200);
      }
    }
    throw new IllegalStateException("nobody works on " + queue + "; see the workers' logs");
  }

  /** Calls {@link #work}. */
  static final class Client implements Caller {

    private final byte[] body = new byte[BYTES];
    private final Connection consuming;
    private final Connection publishing;
    private final Channel out;
    private final String replies = "bench.reply." + UUID.randomUUID();
    private final Map<String, Call> calls = new ConcurrentHashMap<>();
    private final ConcurrentNavigableMap<Long, Call> unconfirmed = new ConcurrentSkipListMap<>();
    private long number;

    /** A call, which ends when it was confirmed and answered. */
    private static final class Call {
      private final Done done;
      private int steps = 2; // guarded by this

      Call(Done done) {
        this.done = done;
      }

      void step() {
        synchronized (this) {
          if (--steps > 0) {
            return;
          }
        }
        done.end(null);
      }
    }

    Client(String broker) throws Exception {
      consuming = connect(broker);
      publishing = connect(broker);
      out = publishing.createChannel();
      out.confirmSelect();
      onConfirm(out, "task", unconfirmed, Call::step);
      Channel in = consuming.createChannel();
      in.queueDeclare(replies, true, false, true, Map.of("x-queue-type", "classic"));
      Acknowledgements acknowledgements = new Acknowledgements(in);
      in.basicConsume(
          replies,
          false,
          (tag, reply) -> {
            Call call = calls.remove(reply.getProperties().getCorrelationId());
            long number = reply.getEnvelope().getDeliveryTag();
            acknowledgements.add(number, calls.isEmpty() ? null : number + 1);
            if (call != null) {
              call.step();
            }
          },
          tag -> {});
    }

    @Override
    public void call(String queue, Done done) throws IOException {
      String id = Long.toString(number++);
      Call call = new Call(done);
      calls.put(id, call);
      unconfirmed.put(out.getNextPublishSeqNo(), call);
      out.basicPublish("", queue, true, properties(id, replies), body);
    }

    @Override
    public void close() throws IOException {
      publishing.close();
      consuming.close();
    }
  }

  private interface Confirmed<T> {
    void accept(T message) throws IOException;
  }

  /** Removes each message that the broker confirms, and passes it on. */
  private static <T> void onConfirm(
      Channel out, String what, ConcurrentNavigableMap<Long, T> unconfirmed, Confirmed<T> each) {
    out.addConfirmListener(
        (sequence, multiple) -> {
          var upTo = unconfirmed.subMap(multiple ? 0 : sequence, true, sequence, true);
          for (var one = upTo.pollFirstEntry(); one != null; one = upTo.pollFirstEntry()) {
            each.accept(one.getValue());
          }
        },
        (sequence, multiple) -> {
          throw new IllegalStateException("the broker refused a " + what);
        });
  }

  private static BasicProperties properties(String id, @Nullable String replyTo) {
    return new BasicProperties.Builder().deliveryMode(2).correlationId(id).replyTo(replyTo).build();
  }

  private static Connection connect(String broker) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(broker);
    return factory.newConnection();
  }
}
