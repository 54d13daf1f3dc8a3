package dev.warren.rabbit.publish;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Returns messages that a scan has read to the end of their quorum queue, as copies. Requeuing
 * would count as a delivery, and a policy's {@code delivery-limit} wins over the queue's own: the
 * broker would delete the messages after a few scans. Used by one thread, which it blocks.
 *
 * <p>A message is acknowledged after its copy is confirmed. One whose copy is not stays unsettled.
 */
public final class Rotation {

  private static final int BATCH = 100;
  private static final int BATCH_BYTES = 8 * 1024 * 1024;

  /**
   * A quorum queue's channel holds back acknowledgements beyond some 30, and forgets them if it
   * closes.
   */
  private static final Duration REPLICATED = Duration.ofSeconds(1);

  private static final int FEW = 16;

  private final ConfirmedPublisher publisher;
  private final Channel channel;
  private final String queue;
  private final Map<Long, CompletableFuture<PublishOutcome>> copies = new LinkedHashMap<>();
  private long bytes;
  private int acknowledged;
  private boolean hasFailed;

  /**
   * @param channel the channel that has read the messages
   */
  public Rotation(ConfirmedPublisher publisher, Channel channel, String queue) {
    this.publisher = publisher;
    this.channel = channel;
    this.queue = queue;
  }

  /**
   * Publishes the copy of a message.
   *
   * @param headers more headers for the copy
   */
  public void keep(GetResponse message, Map<String, Object> headers) throws IOException {
    BasicProperties original = message.getProps();
    Map<String, Object> all = new LinkedHashMap<>(headers);
    if (original.getHeaders() != null) {
      all.putAll(original.getHeaders());
    }
    all.keySet().removeIf(Rotation::isActedUpon);
    BasicProperties copy = original.builder().expiration(null).userId(null).headers(all).build();
    copies.put(
        message.getEnvelope().getDeliveryTag(), publisher.publish(queue, copy, message.getBody()));
    bytes += message.getBody().length;
    if (copies.size() >= BATCH || bytes >= BATCH_BYTES) {
      flush();
    }
  }

  /** Removes a message from the queue. */
  public void acknowledge(long tag) throws IOException {
    channel.basicAck(tag, false);
    acknowledged++;
  }

  /** Unlike {@link Republishing}, a copy keeps {@code x-death}, which says why it is here. */
  private static boolean isActedUpon(String header) {
    return header.equals("CC")
        || header.equals("BCC")
        || header.equals("x-delivery-count")
        || header.equals("x-acquired-count");
  }

  /**
   * Waits for the last confirms, and until the channel may be closed.
   *
   * @return whether all messages are replaced by their copies
   */
  public boolean finish() throws IOException {
    flush();
    Deadline replicated = Deadline.in(acknowledged >= FEW ? REPLICATED : Duration.ZERO);
    boolean isInterrupted = false;
    while (!replicated.hasPassed()) {
      isInterrupted |= Thread.interrupted();
      LockSupport.parkNanos(replicated.leftNanos());
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    return !hasFailed;
  }

  private void flush() throws IOException {

    for (var copy : copies.entrySet()) {
      if (copy.getValue().exceptionally(failure -> PublishOutcome.UNKNOWN).join()
          == PublishOutcome.ACCEPTED) {
        acknowledge(copy.getKey());
      } else {
        hasFailed = true;
      }
    }
    copies.clear();
    bytes = 0;
  }
}
