package dev.warren.engine.bulk;

import dev.warren.WarrenException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.engine.bulk.BulkBatches.Effect;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.transport.DeadLetters;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.PlanFormat;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the broker has of erased tasks. Thread-safe; blocks for the broker, so never call it in a
 * transaction.
 */
record BrokerCopies(Queues broker, DeadLetters letters, Claimers claimers) {
  private static final Logger log = LoggerFactory.getLogger(BrokerCopies.class);

  /**
   * Drops the dead letters of tasks, and counts the messages that may be left. Returns false if it
   * could not.
   */
  boolean drop(List<StoredTask> tasks, Effect effect) {
    Map<String, List<StoredTask>> byQueue =
        tasks.stream()
            .filter(task -> !PlanFormat.is(task.task()))
            .collect(Collectors.groupingBy(StoredTask::queue));
    try {
      long inQueue = 0;
      for (Map.Entry<String, List<StoredTask>> queue : byQueue.entrySet()) {
        if (broker.knownQueues().accepts(queue.getKey())) {
          dropLetters(queue.getKey(), Set.copyOf(BulkBatches.ids(queue.getValue())));
          inQueue += mayBeInQueue(queue.getKey(), queue.getValue());
        }
      }
      effect.skip(Leftover.IN_QUEUE.reason(), inQueue);
      return true;
    } catch (WarrenException e) {
      log.warn(
          "An erasure leaves {} tasks, whose dead letters it cannot read: {}",
          tasks.size(),
          e.getMessage());
      return false;
    }
  }

  private void dropLetters(String queue, Set<UUID> tasks) {
    try {
      letters.dropAll(
          queue,
          DeadLetters.MOST,
          letter -> {
            UUID id = TaskIds.parse(String.valueOf(WireFormat.taskId(letter.message())));
            return id != null && tasks.contains(StoreIds.inStore(id));
          });
    } catch (NoSuchQueueException e) {
      // a queue that nobody has used has no dead letters
    }
  }

  /**
   * No message can be taken from the middle of a queue, and the store does not know which tasks had
   * one.
   */
  private long mayBeInQueue(String queue, List<StoredTask> tasks) {
    long unrun =
        tasks.stream()
            .filter(task -> task.state() == TaskState.REVOKED || task.state() == TaskState.EXPIRED)
            .count();
    QueueCounts counts = unrun == 0 ? null : broker.counts(queue);
    return counts == null ? 0 : Math.min(unrun, counts.ready() + counts.delayed());
  }

  /**
   * Counts the dead letters that still mention a value, and the queues for which that is unknown.
   */
  void countLeft(Mentions mentions, Effect effect) {
    for (String queue : broker.knownQueues().names()) {
      AtomicLong read = new AtomicLong();
      try {
        letters.list(
            queue,
            1,
            Integer.MAX_VALUE,
            letter -> {
              read.incrementAndGet();
              if (mentions.areIn(
                  letter.message().headers()
                      + " "
                      + new String(letter.message().body(), StandardCharsets.UTF_8))) {
                effect.skip(Leftover.DEAD_LETTER.reason());
              }
              return false;
            });
        if (read.get() < broker.queueStatus(queue).dead()
            || !claimers.others().answers().isEmpty()) {
          effect.skip(Leftover.DEAD_LETTERS_UNREAD.reason());
        }
      } catch (NoSuchQueueException e) {
        // as above
      } catch (WarrenException e) {
        effect.skip(Leftover.DEAD_LETTERS_UNREAD.reason());
      }
    }
  }
}
