package dev.warren.engine.task;

import dev.warren.wire.TaskIds;
import java.util.UUID;

/**
 * Ids of tasks and groups in the store, made by {@link TaskIds}.
 *
 * <p>Parts of groups have ids of version 8. Their last 16 bits are 0 in the store, and contain the
 * {@link GroupPart#generation} in messages.
 */
public final class StoreIds {

  private static final long GENERATION = 0xFFFFL;

  private StoreIds() {}

  /** A new id of a task or a group. */
  public static UUID next(long epochMillis) {
    return TaskIds.at(epochMillis, 7);
  }

  /** A new id of a part. */
  public static UUID nextPart(long epochMillis) {
    return inStore(TaskIds.at(epochMillis, 8));
  }

  /** The id in the message of a task, or of a generation of a part. */
  public static UUID inMessage(UUID id, int generation) {
    return isPart(id)
        ? new UUID(
            id.getMostSignificantBits(), id.getLeastSignificantBits() | (generation & GENERATION))
        : id;
  }

  /** The id in the store that belongs to the id in a message. */
  public static UUID inStore(UUID messageId) {
    return isPart(messageId)
        ? new UUID(
            messageId.getMostSignificantBits(), messageId.getLeastSignificantBits() & ~GENERATION)
        : messageId;
  }

  /** The generation in the id of a message; 0 if the task belongs to no group. */
  public static int generation(UUID messageId) {
    return isPart(messageId) ? (int) (messageId.getLeastSignificantBits() & GENERATION) : 0;
  }

  /** Whether an id has the form of a part's. */
  public static boolean isPart(UUID id) {
    return id.version() == 8;
  }
}
