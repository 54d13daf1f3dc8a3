package dev.warren.worker.consume;

import dev.warren.worker.job.SlotCount;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many slots the channels of a connection allow. Each slot needs a channel for each queue. The
 * connection keeps {@link #RESERVED} channels, and {@link #RESERVED_PER_QUEUE} for each queue, for
 * everything else. Thread-safe.
 */
final class ChannelBudget {

  private static final Logger log = LoggerFactory.getLogger(ChannelBudget.class);

  /** The maximum number of consumers of slots. Brokers allow about 2,000 channels. */
  private static final int MOST = 1_000;

  /** Channels for commands, revocations, declarations, checks of queues, and chords. */
  private static final int RESERVED = 12;

  /**
   * Channels per queue: one for renewals and one for prefetching ahead, or two while that consumer
   * is replaced.
   */
  private static final int RESERVED_PER_QUEUE = 3;

  private volatile int channels = Integer.MAX_VALUE; // written by the link's thread

  /** Sets the broker's limit for a connection; 0 or less for none. */
  void limit(int channelMax) {
    channels = channelMax <= 0 ? Integer.MAX_VALUE : channelMax;
  }

  /** The largest number of slots that can take tasks of this many queues; at least 1. */
  int mostSlots(int queues) {
    int left = Math.min(MOST, channels - reserved(queues));
    return Math.max(1, left / Math.max(1, queues));
  }

  private static int reserved(int queues) {
    return RESERVED + RESERVED_PER_QUEUE * queues;
  }

  /** Logs how many slots take tasks, on a new connection. */
  void report(SlotCount slots, int queues) {
    if (slots.usable() < slots.all()) {
      log.warn(
          "only {} of {} slots take tasks: the broker allows {} channels on a connection, of which"
              + " {} are reserved, and each slot needs one for each of {} queues; raise the"
              + " broker's channel_max, or lower warren.worker.concurrency",
          slots.usable(),
          slots.all(),
          channels,
          reserved(queues),
          queues);
    } else {
      log.debug(
          "{} slots use {} of {} channels on the connection; {} are reserved",
          slots.all(),
          slots.all() * queues,
          channels,
          reserved(queues));
    }
  }
}
