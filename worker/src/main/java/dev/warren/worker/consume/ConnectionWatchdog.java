package dev.warren.worker.consume;

import dev.warren.concurrent.FailingJobs;
import dev.warren.rabbit.Broker;
import dev.warren.time.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches for a worker that has only one of its two connections. With only the consuming one, it
 * gives its messages back, because it could settle none of them; it takes no more until it
 * {@linkplain Broker#requirePublishing can publish}. With only the publishing one, its heartbeats
 * report a problem. Run it repeatedly, on one thread; never blocks.
 */
@NullMarked
final class ConnectionWatchdog implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(ConnectionWatchdog.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String JOB = "consuming-connection";

  private final Broker broker;
  private final FailingJobs jobs;
  private @Nullable Deadline deadline; // null while the worker can publish

  ConnectionWatchdog(Broker broker, FailingJobs jobs) {
    this.broker = broker;
    this.jobs = jobs;
  }

  @Override
  public void run() {
    InetSocketAddress node = broker.consuming().node();
    if (node == null && broker.isPublishing()) {
      jobs.failed(JOB, "it cannot open its consuming connection; check max-connections", TIMEOUT);
    } else {
      jobs.advanced(JOB);
    }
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
