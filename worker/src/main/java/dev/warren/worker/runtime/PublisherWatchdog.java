package dev.warren.worker.runtime;

import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a worker's messages back to the broker if only its consuming connection stays open. It
 * could settle none of them, and it takes no more until it {@linkplain Broker#requirePublishing can
 * publish}. Run it repeatedly, on one thread; never blocks.
 */
@NullMarked
final class PublisherWatchdog implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(PublisherWatchdog.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Broker broker;
  private @Nullable Deadline deadline; // null while the worker can publish

  PublisherWatchdog(Broker broker) {
    this.broker = broker;
  }

  @Override
  public void run() {
    InetSocketAddress node = broker.consuming().node();
    if (broker.isPublishing()) {
      deadline = null;
    } else if (node == null) {
      deadline = Deadline.NEVER; // it holds nothing
    } else if (deadline == null) {
      deadline = Deadline.in(TIMEOUT);
    } else if (deadline.hasPassed()) {
      log.warn(
          "The publishing connection has been down for {} s; closing the consuming one, so that other workers get this worker's tasks",
          TIMEOUT.toSeconds());
      deadline = Deadline.NEVER;
      broker.consuming().leave(node);
    }
  }
}
