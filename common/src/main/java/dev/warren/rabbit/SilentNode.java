package dev.warren.rabbit;

import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a node that answers heartbeats but confirms nothing, as one does in the minority of a
 * partition. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>N1: The publishing connection leaves after two confirm timeouts in a row in which no queue
 *       has answered.
 *   <li>N2: The consuming connection follows only when another node has confirmed. The fault may be
 *       a queue's, and the broker redelivers all that a closed connection held.
 * </ul>
 */
final class SilentNode {

  private static final Logger log = LoggerFactory.getLogger(SilentNode.class);

  private final BrokerLink publishing;
  private final BrokerLink consuming;
  private final Duration confirmTimeout;

  /** The node of the first unknown outcome since a queue has answered. Written under this. */
  private volatile @Nullable InetSocketAddress suspect;

  private Deadline patience = Deadline.NEVER; // guarded by this
  private Deadline forgotten = Deadline.NEVER; // guarded by this
  private boolean hasLeft; // guarded by this

  SilentNode(BrokerLink publishing, BrokerLink consuming, Duration confirmTimeout) {
    this.publishing = publishing;
    this.consuming = consuming;
    this.confirmTimeout = confirmTimeout;
  }

  /** Notes the outcome of a publish. A node returns an unroutable message without any queue. */
  void note(PublishOutcome outcome) {
    if (outcome == PublishOutcome.UNKNOWN) {
      unanswered();
    } else if (outcome != PublishOutcome.UNROUTABLE && suspect != null) {
      answered();
    }
  }

  private synchronized void unanswered() {
    InetSocketAddress node = publishing.node();
    if (node == null || publishing.blockedReason() != null) {
      return;
    }
    boolean isInARow = node.equals(suspect) && !forgotten.hasPassed();
    forgotten = Deadline.in(confirmTimeout.multipliedBy(3));
    if (!isInARow) {
      suspect = node;
      hasLeft = false;
      patience = Deadline.in(confirmTimeout);
    } else if (patience.hasPassed()) {
      log.warn(
          "Node {} confirms no messages; connecting again, to another node if there is one", node);
      hasLeft = true;
      patience = Deadline.in(confirmTimeout.multipliedBy(2));
      publishing.leave(node);
    }
  }

  private synchronized void answered() {
    InetSocketAddress left = suspect;
    suspect = null;
    if (left != null && hasLeft && !forgotten.hasPassed() && !left.equals(publishing.node())) {
      consuming.leave(left);
    }
  }
}
