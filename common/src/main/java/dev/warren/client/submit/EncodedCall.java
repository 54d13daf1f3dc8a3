package dev.warren.client.submit;

import dev.warren.WarrenException.EncodingException;
import dev.warren.process.TaskPort;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A task that is encoded for its way, so that the caller's objects may change.
 *
 * @param task if there is no message, with packed arguments
 * @param message null if the task takes a port as it is
 * @param port null for the broker
 * @param bytes the size of the message, or of the packed arguments
 */
public record EncodedCall(
    String queue,
    TaskMessage task,
    @Nullable WireMessage message,
    @Nullable TaskPort port,
    int bytes) {

  /** A chunk beyond this size is halved. */
  private static final int MAX_CHUNK_BYTES = 16 * ChunkSizing.TARGET_BYTES;

  /** Returns whether packing its arguments copies all that a caller could change. */
  static boolean isPackable(TaskMessage task) {
    return !task.canvas().isFollowed()
        && (task.kwargs().isEmpty()
            || (ChunkMessage.is(task.task()) && task.headers().containsKey(ChunkMessage.REPORTS)));
  }

  /**
   * Packs the arguments of a task, or the items of a chunk.
   *
   * @param values is empty, and gets them
   * @throws EncodingException if one cannot be written as JSON, or they are too large
   */
  static EncodedCall packed(String queue, TaskMessage task, TaskPort port, PackedValues values) {
    TaskMessage packed;
    if (task.kwargs().get("it") instanceof List<?> items) {
      boolean star = task.task().equals(ChunkMessage.name(true));
      packItems(items, star, values);
      String name = ((Signature) Objects.requireNonNull(task.kwargs().get("task"))).task();
      packed = new ChunkItems(name, star, items.size(), values, List.of()).asArgumentOf(task);
    } else {
      packArguments(task.args(), values);
      packed = task.calling(task.task(), values, Map.of());
    }
    return new EncodedCall(queue, packed, null, port, values.bytes());
  }

  /** Returns the values that were packed; null if there is a message instead. */
  @Nullable PackedValues packedValues() {
    ChunkItems chunk = ChunkItems.in(task);
    return chunk != null
        ? chunk.values()
        : task.args() instanceof PackedValues arguments ? arguments : null;
  }

  private static void packItems(List<?> items, boolean star, PackedValues values) {
    for (Object item : items) {
      if (star) {
        List<?> arguments = ChunkMessage.arguments(item);
        values.appendInteger(arguments.size());
        packArguments(arguments, values);
      } else {
        values.append("the argument", item);
      }
      if (values.bytes() > MAX_CHUNK_BYTES) {
        throw new EncodingException("the chunk is too large", null);
      }
    }
  }

  private static void packArguments(List<?> arguments, PackedValues values) {
    for (Object argument : arguments) {
      values.append("an argument", argument);
    }
  }
}
