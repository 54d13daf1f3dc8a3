package dev.warren.rabbit.delay;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.logging.ErrorText;
import dev.warren.logging.OncePerMinute;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.publish.ConfirmedPublisher;
import dev.warren.rabbit.publish.DelayLevels;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a policy with {@code message-ttl} on the delay levels, which deletes delayed tasks
 * without a trace. AMQP does not show policies. So one message waits in a queue that is named like
 * a level; if that queue becomes empty, the message has expired.
 *
 * <p>A message gets its time to live when it enters a queue. So it is replaced once it has outlived
 * the longest level, and a new policy is noticed by then.
 */
final class ExpiryProbe {

  private static final Logger log = LoggerFactory.getLogger(ExpiryProbe.class);
  private static final Duration LONGEST_STAY = Duration.ofSeconds(1L << (DelayLevels.LEVELS - 1));
  private static final Duration CHECK_EVERY = Duration.ofSeconds(5);

  private final ConfirmedPublisher publisher;
  private final OncePerMinute logged = new OncePerMinute();

  // Only the thread that checks uses these.
  private @Nullable Connection declaredOn;
  private String queue = "";
  private Deadline nextCheck = Deadline.in(Duration.ZERO);

  /** When the message was confirmed, by {@link System#nanoTime}; null if there is none. */
  private volatile @Nullable Long since;

  private volatile @Nullable Duration expiresAfter;

  ExpiryProbe(ConfirmedPublisher publisher) {
    this.publisher = publisher;
  }

  /** The time within which the last message has expired; null if messages do not. Thread-safe. */
  @Nullable Duration expiresAfter() {
    return expiresAfter;
  }

  /** Call it regularly, on one thread. Blocks for a few calls. */
  void check(Connection connection) {
    if (!nextCheck.hasPassed()) {
      return;
    }
    nextCheck = Deadline.in(CHECK_EVERY);
    try {
      Channels.abortQuietly(Channels.open(connection, this::check));
    } catch (IOException | TimeoutException | RuntimeException e) {
      declaredOn = null;
      nextCheck = Deadline.in(Duration.ofMinutes(5)); // this user may lack the permission
      log.debug("Failed to check whether delayed tasks expire: {}", ErrorText.of(e));
    }
  }

  private void check(Channel channel) throws IOException {
    if (!channel.getConnection().equals(declaredOn)) {
      queue = "warren.delay.probe." + UUID.randomUUID();
      channel.queueDeclare(queue, false, true, false, Map.of("x-queue-type", "classic"));
      declaredOn = channel.getConnection();
      since = null;
    }
    Long confirmed = since;
    if (confirmed != null) {
      Duration age = Duration.ofNanos(System.nanoTime() - confirmed);
      if (channel.messageCount(queue) == 0) {
        expired(age);
      } else if (age.compareTo(LONGEST_STAY) > 0) {
        expiresAfter = null;
      } else {
        Duration before = expiresAfter;
        if (before != null && age.compareTo(before.plus(CHECK_EVERY)) > 0) {
          expiresAfter = null;
        }
        return;
      }
    }
    since = null;
    channel.queuePurge(queue);
    var _ =
        publisher
            .publish(queue, new BasicProperties(), new byte[0])
            .thenAccept(
                outcome -> since = outcome == PublishOutcome.ACCEPTED ? System.nanoTime() : null);
  }

  private void expired(Duration age) {
    expiresAfter = age;
    if (logged.tryAcquire("expired")) {
      log.error(
          "A policy with message-ttl deletes messages of warren.delay.* within {} s, so delayed tasks and retries get lost; let the policy's pattern spare warren.*",
          age.toSeconds() + 1);
    }
  }
}
