package dev.warren.client.submit;

import dev.warren.QueueType;
import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Declares and deletes the queues in which the results of chords wait for their callbacks.
 *
 * @param queue the pool's queue, whose configured type the new queues get
 */
public record ChordQueues(PoolContext warren, String queue) {

  private static final Logger log = LoggerFactory.getLogger(ChordQueues.class);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * Declares the queue for a chord's replies. While the broker is unavailable, retries and blocks
   * until the publish timeout.
   *
   * @param goesOn checked before each attempt; false ends the attempts without a declared queue
   */
  public void declare(String replies, BooleanSupplier goesOn) throws InterruptedException {
    QueueType type = warren.broker().settings().queue(queue).type();
    attempt(
        "the queue of a chord's results was not declared within %s: %s",
        goesOn, connection -> ChordReplies.declare(connection, replies, type));
  }

  /** Deletes the queue for a chord's replies in the background, with the same retries. */
  void delete(String replies) {
    Runnable closed =
        () -> log.info("queue '{}' stays until it expires: this Warren is closed", replies);
    Runnable deletion =
        () -> {
          try {
            attempt(
                "not deleted within %s: %s",
                () -> true, connection -> Channels.delete(connection, replies));
          } catch (WarrenException e) {
            log.info("queue '{}' stays until it expires: {}", replies, e.getMessage());
          } catch (InterruptedException e) {
            closed.run();
          }
        };
    if (!warren.feeders().tryRun(deletion)) {
      closed.run();
    }
  }

  private void attempt(String failed, BooleanSupplier goesOn, BrokerLink.Opener call)
      throws InterruptedException {
    Duration longest = warren.settings().publishTimeout();
    try {
      new RetryLoop(PAUSE, PAUSE)
          .on(e -> e instanceof Exception failure && !ChannelErrors.isRefused(failure))
          .until(Deadline.in(longest))
          .pausingWith(time -> {
            warren.requireOpen();
            return Threads.sleep(time);
          })
          .run(() -> {
            if (goesOn.getAsBoolean()) {
              call.open(warren.broker().consuming().connection());
            }
          });
    } catch (Exception e) {
      if (ChannelErrors.isRefused(e)) {
        throw new AccessRefusedException(
            "the broker does not let this user use the queue of a chord's results: "
                + ErrorText.of(e),
            e);
      }
      warren.requireOpen();
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw new BrokerUnavailableException(failed.formatted(longest, ErrorText.of(e)), e);
    }
  }
}
